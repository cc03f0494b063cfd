import { expect, test } from 'vitest';
import type { Span } from '../axis.js';
import { type Mention, mentionsBeside } from './mentions.js';

const WINDOW: Span = { first: 20, count: 6 };

const conflict = (first: number, count: number, ...servers: number[]): Mention => ({
  why: 'conflict',
  first,
  count,
  servers,
});

test('conflicts from the same index on share a mention, which ends with the longest', () => {
  const mentions = [conflict(2, 10, 1), conflict(2, 11, 2), conflict(2, 9, 3), conflict(3, 9, 4)];
  expect(mentionsBeside(WINDOW, mentions)).toEqual([conflict(2, 11, 1, 2, 3), conflict(3, 9, 4)]);
});
