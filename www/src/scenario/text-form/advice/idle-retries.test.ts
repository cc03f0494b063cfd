// Buttons that retry as a client without a write. ` / ` separates lines.

import { expect, test } from 'vitest';
import { parse } from '../parser/parse.js';

const withRetry = (lines: string) => () => parse(`button "Retry": retry / ${lines}`.replaceAll(' / ', '\n'));

test.each([
  ['write x = 1 as Ann nowait', 'retryOfOtherClient', { client: 'A', other: 'Ann' }],
  ['allow crash / read x / button "Go": delete x as Ann', 'retryOfOtherClient', { other: 'Ann' }],
  ['read x / sync', 'retryWithoutWrite', { client: 'A' }],
])('beside %s, the button is an error', (lines, reason, args) => {
  expect(withRetry(lines)).toThrow(
    expect.objectContaining({
      reason,
      args: expect.objectContaining(args),
      details: expect.objectContaining({ line: 1 }),
    }),
  );
});

test.each([
  'write x = 1 / write x = 2 as Ann',
  'append SET 5',
  'button "Go": cas x 1 -> 2',
  'do {"type": "clientWrite", "client": "A", "key": "x", "value": "1"}',
  'allow write',
  'allow all',
  'allow',
])('beside %s, the button is valid', (lines) => {
  expect(withRetry(lines)).not.toThrow();
});
