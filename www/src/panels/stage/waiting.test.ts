import { expect, test } from 'vitest';
import { PARTITION, type SandboxLine, sandboxAfter, WRITE } from '../../../testing/sandbox-steps.js';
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
