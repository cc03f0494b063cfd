import { expect, test } from 'vitest';
import { PARTITION, type SandboxLine, sandboxAfter, WRITE } from '../../../testing/sandbox-steps.js';
import { leaderOf } from '../../analysis/index.js';
import type { Cluster } from '../../engine.js';
import { isWaiting } from './waiting.js';

test.each<[string, boolean, SandboxLine[]]>([
  ['a working leader', false, []],
  ['a write on its way', false, [WRITE]],
  ['two leaders', false, [PARTITION, 300]],
  ['an election', false, [{ type: 'crash', server: 2 }]],
  ['no majority', true, [1, 2, 3].map((server) => ({ type: 'crash', server }))],
  ['elections that keep failing', true, [{ type: 'setLoss', permille: 990 }, { type: 'crash', server: 2 }, 900]],
  ['a majority that will replace its leader', false, [PARTITION]],
  ['a write at the old leader', true, [PARTITION, 300, { ...WRITE, server: 2 }]],
  ['a held message', true, [{ type: 'holdLink', a: 2, b: 3 }, 140]],
])('with %s, isWaiting is %s', async (_, expected, lines) => {
  using run = await sandboxAfter([100, ...lines]);
  expect(isWaiting(run)).toBe(expected);
});

/** Writes to each server in turn, after a partition has left S2 as an old leader. `undefined` is the new leader. */
async function splitBrain(...servers: (number | undefined)[]): Promise<Cluster> {
  const run = await sandboxAfter([100, PARTITION, 300]);
  for (const [i, server = leaderOf(run.frame())?.id ?? 0] of servers.entries()) {
    run.act({ ...WRITE, client: `client${i}`, server });
    run.advance(200);
  }
  return run;
}

function expectNoWaitingAfterHeal(run: Cluster): void {
  const healedMs = run.frame().header.timeMs;
  run.act({ type: 'heal' });
  for (; run.frame().header.timeMs < healedMs + 1_000; run.step())
    expect(isWaiting(run), `step ${run.frame().header.step}`).toBe(false);
}

test('a write at the old leader does not count once a later one is confirmed', async () => {
  using run = await splitBrain(2, undefined);
  expect([run.history().map(({ outcome }) => outcome), isWaiting(run)]).toEqual([[null, 'ok'], false]);
});

test('a write at the old leader does not count while its log is repaired', async () => {
  using run = await splitBrain(undefined, 2);
  expect(isWaiting(run)).toBe(true);
  expectNoWaitingAfterHeal(run);
  expect(run.history().map(({ outcome }) => outcome)).toEqual(['ok', 'fail']);
});

test('the elections that a minority has lost do not count after a heal', async () => {
  const groups = [
    [1, 3],
    [2, 4, 5],
  ];
  using run = await sandboxAfter([100, { type: 'partition', groups }]);
  run.advance(2_000);
  expectNoWaitingAfterHeal(run);
  expect(leaderOf(run.frame())?.term).toBeGreaterThan(1);
});
