import { expect, onTestFinished, test, vi } from 'vitest';
import { Portions } from './portions.js';

test('new rows come in portions until all are there, and rows that are there stay', () => {
  vi.useFakeTimers();
  vi.stubGlobal('requestAnimationFrame', setTimeout);
  onTestFinished(() => void vi.useRealTimers().unstubAllGlobals());
  const drawn: string[] = [];
  let rows = [8, 9];
  const draw = () => drawn.push(portions.take(rows, (row) => row).join(''));
  const portions: Portions = new Portions(2, draw);
  draw();
  rows = [1, 2, 3, 4, 5, 9];
  draw();
  vi.runAllTimers();
  expect(drawn).toEqual(['89', '129', '12349', '123459']);
  expect(
    portions.take([6, 7, 8, 9], (row) => row, true),
    'a list that moves has no gaps',
  ).toEqual([6, 7]);
  expect(vi.getTimerCount(), 'and is not drawn in between').toBe(0);
});
