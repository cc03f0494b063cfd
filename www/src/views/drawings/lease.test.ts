import { expect, onTestFinished, test } from 'vitest';
import { Cluster } from '../../engine.js';
import { drawing, leaseFacts } from './lease.js';

/** S1 leads with a clock that is 20% slow, and is isolated 20 ms after it sent a round of heartbeats. */
async function isolated(leaseDriftPermille?: number) {
  const run = await Cluster.create({
    servers: 3,
    seed: 1,
    options: {
      electionTimeoutMs: [1_000, 30_000],
      heartbeatMs: 100,
      ...(leaseDriftPermille && { leaseDriftPermille }),
    },
    network: { latencyMs: [10, 10] },
  });
  onTestFinished(() => run.dispose());
  run.timeout(1);
  run.act({ type: 'setClockRate', server: 1, permille: 800 });
  run.advance(350);
  run.heartbeat(1);
  run.advance(20);
  run.partition([[1], [2, 3]]);
  return run;
}

test("the lease runs down on the leader's clock, and the promises on the followers'", async () => {
  const run = await isolated(250);
  expect(leaseFacts(run, {})).toMatchObject({ server: 1, leftMs: 782, promises: [990, 990], promiseMs: 1_000 });
  run.advance(500);
  expect(leaseFacts(run, {})).toMatchObject({ leftMs: 382, promises: [490, 490], successor: null });
});

test.each([
  [-1, 'ok'],
  [1, null],
])('%i ms from the end of the bar, the outcome of a lease read is %s', async (offset, outcome) => {
  const run = await isolated(250);
  run.advance((leaseFacts(run, {})?.leftMs ?? 0) / 0.8 + offset);
  expect(leaseFacts(run, {})?.leftMs).toBe(offset < 0 ? 1 : 0);
  run.client('a').get('x', { consistency: 'lease', server: 1 });
  expect(run.history().at(-1)?.outcome).toBe(outcome);
});

test('with too small a margin, the lease outlasts the promises and overlaps the next term', async () => {
  const run = await isolated(10);
  run.advance(1_000);
  run.timeout(2);
  run.advance(50);
  const facts = leaseFacts(run, {});
  expect(facts).toMatchObject({ server: 1, promises: [0, 0], successor: { id: 2, term: 2 } });
  expect(facts?.leftMs).toBeGreaterThan(100);
});

test('the real drift is measured as the margin is, between the fastest and the slowest clock', async () => {
  const run = await isolated(250);
  expect(leaseFacts(run, {})).toMatchObject({ driftPermille: 250, realDriftPermille: 250 });
  run.act({ type: 'setClockRate', server: 2, permille: 1_200 });
  expect(leaseFacts(run, {})?.realDriftPermille).toBe(500);
});

test('a pause stops the lease', async () => {
  const run = await isolated(250);
  run.pause(1);
  run.advance(900);
  expect(leaseFacts(run, { server: 1 })).toMatchObject({ leftMs: 782, promises: [90, 90] });
});

test('there is nothing to draw for a follower, or without leases', async () => {
  expect([leaseFacts(await isolated(250), { server: 2 }), leaseFacts(await isolated(), {})]).toEqual([null, null]);
});

test('without leases, only a target that names the leader draws its clock', async () => {
  const off = await isolated();
  const on = await isolated(250);
  expect(leaseFacts(off, { server: 1 })).toMatchObject({ isOn: false, leftMs: 0, clockRatePermille: 800 });
  expect([off, on].map((run) => drawing.pointer?.(run, { kind: 'server', id: 1 }))).toEqual([null, { server: 1 }]);
});
