import { expect, test } from 'vitest';
import { PARTITION, sandboxAfter, WRITE } from '../../../testing/sandbox-steps.js';
import { type Action, Cluster } from '../../engine.js';
import { findPreviousChange, nextChange } from './changes.js';
import { expectsChange, findQuietPeriod, lookAheadMs } from './look-ahead.js';

const crash = (server: number): Action => ({ type: 'crash', server });
const next = (run: Cluster) => nextChange(run, undefined, lookAheadMs(run));

test.each<[string, Action[]]>([
  ['writes and reads', [WRITE, { type: 'clientRead', client: 'A', key: 'x' }]],
  ['a failover', [crash(2), WRITE, { type: 'restart', server: 2 }]],
  ['split brain', [PARTITION, { ...WRITE, server: 2 }, { type: 'heal' }]],
  ['a lost majority', [crash(1), crash(3), crash(4), WRITE]],
  ['a transfer', [{ type: 'transferLeadership', target: 4 }]],
])('in %s, each change is expected without a copy, and none after the last', async (_, actions) => {
  using run = await sandboxAfter([100]);
  for (const action of actions) {
    run.act(action);
    for (let presses = 0; presses < 40 && expectsChange(run); presses++) expect(next(run)).toBe('changed');
    const saved = run.save();
    expect(await findQuietPeriod(run)).toEqual({ ms: 3_000, hasIgnored: false });
    expect(run.save()).toBe(saved);
  }
});

test('the copy finds a change that the state does not promise', async () => {
  using run = await sandboxAfter([100, { type: 'setClockRate', server: 2, permille: 10 }]);
  expect(expectsChange(run)).toBe(false);
  expect(await findQuietPeriod(run)).toBeNull();
});

test('the ignored campaigns of a removed server are no change', async () => {
  using run = await sandboxAfter([100, { type: 'changeMembership', remove: 3 }, 400]);
  expect(expectsChange(run)).toBe(false);
  expect(await findQuietPeriod(run)).toMatchObject({ hasIgnored: true });
});

test('a write that times out is a stop, also with short election timeouts', async () => {
  const rules = { checkQuorum: false };
  using run = await Cluster.create({ servers: 3, seed: 1, rules, options: { electionTimeoutMs: [110, 130] } });
  run.timeout(1);
  run.advance(100);
  for (const action of [crash(2), crash(3), WRITE]) run.act(action);
  expect(next(run)).toBe('changed');
  expect(run.history()).toMatchObject([{ outcome: 'unknown' }]);
  const { step } = run.frame().header;
  run.step();
  expect(findPreviousChange(run)).toBe(step);
});
