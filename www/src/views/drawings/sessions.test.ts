import { expect, onTestFinished, test } from 'vitest';
import { Cluster } from '../../engine.js';
import { drawing, sessionFacts } from './sessions.js';

/** S1 commits a's append and crashes before it answers. S2 leads, and a's retry is in its log as entry 4. */
async function retried({ hasSessions = true, isCompacted = false } = {}) {
  const run = await Cluster.create({
    servers: 3,
    seed: 1,
    options: { electionTimeoutMs: [1_000, 30_000], heartbeatMs: 100 },
    network: { latencyMs: [10, 10] },
    rules: { clientSessions: hasSessions },
  });
  onTestFinished(() => run.dispose());
  run.timeout(1);
  run.advance(200);
  run.act({ type: 'setApplyLatency', server: 1, ms: 500 });
  run.client('a').append('x', '!', { server: 1 });
  run.advance(200);
  run.crash(1);
  if (isCompacted) run.snapshot(2);
  run.advance(1_100);
  run.timeout(2);
  run.advance(100);
  run.client('a').retry({ server: 2 });
  return run;
}

const fates = (run: Cluster, server = 2) =>
  sessionFacts(run, { server })?.entries.map(({ index, client, serial, fate }) => [index, client, serial, fate]);

test('a retry has the same serial number, and is skipped once it is applied', async () => {
  const run = await retried();
  expect(fates(run)).toEqual([
    [2, 'a', 1, 'executed'],
    [4, 'a', 1, 'waiting'],
  ]);
  run.advance(200);
  expect(fates(run)).toEqual([
    [2, 'a', 1, 'executed'],
    [4, 'a', 1, 'skipped'],
  ]);
  expect(sessionFacts(run, {})).toMatchObject({ server: 2, table: [{ client: 'a', serial: 1, ok: true }] });
  expect(run.state(2)).toEqual({ x: '!' });
});

test.each([
  [true, 'skipped', '!'],
  [false, 'repeated', '!!'],
])('with sessions %s, the retry is %s, also after compaction', async (hasSessions, fate, x) => {
  for (const isCompacted of [false, true]) {
    const run = await retried({ hasSessions, isCompacted });
    run.advance(200);
    expect(fates(run)).toEqual([...(isCompacted ? [] : [[2, 'a', 1, 'executed']]), [4, 'a', 1, fate]]);
    expect(sessionFacts(run, {})?.table !== null).toBe(hasSessions);
    expect(run.state(2)).toEqual({ x });
  }
});

test('a crash loses the table, and replaying the log rebuilds it', async () => {
  const run = await retried();
  run.advance(200);
  run.crash(3);
  expect(sessionFacts(run, { server: 3 })?.table).toEqual([]);
  run.restart(3);
  run.advance(300);
  expect(fates(run, 3)).toEqual(fates(run, 2));
});

test('a selection points at it only for a duplicate, and what the run lacks draws nothing', async () => {
  const run = await retried();
  expect(drawing.pointer?.(run, { kind: 'entry', server: 2, index: 4 })).toEqual({ server: 2, index: 4 });
  expect(drawing.pointer?.(run, { kind: 'entry', server: 2, index: 2 })).toBeNull();
  expect([sessionFacts(run, { server: 9 }), sessionFacts(run, { index: 3 })]).toEqual([null, null]);
});
