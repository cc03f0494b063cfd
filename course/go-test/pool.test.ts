import { setImmediate } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { inOrder } from './cli/pool.mjs';

test('jobs overtake a slow one, on all workers, but are reported in order', async () => {
  const ended: number[] = [];
  let mostRunning = 0;
  const start = async (index: number) => {
    mostRunning = Math.max(mostRunning, index + 1 - ended.length);
    for (let turn = index === 0 ? 200 : 1; turn > 0; turn--) await setImmediate();
    ended.push(index);
    return index;
  };
  const reported = [];
  for await (const index of inOrder(100, 3, start)) reported.push(index);
  expect(reported).toEqual([...Array(100).keys()]);
  expect(ended.indexOf(0)).toBeGreaterThan(10);
  expect(mostRunning).toBe(3);
});
