import { expect, test } from 'vitest';
import { core as en } from '../../../src/i18n/en/core.js';
import { core as zh } from '../../../src/i18n/zh/core.js';
import { countAt } from './counter.js';

/** Each stop is at ten times its number. */
const story = (...numbers: number[]) => ({ stops: numbers.map((number) => ({ number, at: 10 * number })) }) as never;

test("a film counts in the figure's own numbers, from its first caption on", () => {
  const counts = [0, 30, 39, 40, 99].map((at) => countAt(story(3, 4, 5), at, en as never));
  expect(counts).toEqual(['', '3 of 5', '3 of 5', '4 of 5', '5 of 5']);
  expect(countAt(story(1, 2), 10, zh as never)).toBe('1/2 步');
});

test('a film with one caption or none has no count', () => {
  expect([story(), story(2)].map((one) => countAt(one, 99, en as never))).toEqual(['', '']);
});
