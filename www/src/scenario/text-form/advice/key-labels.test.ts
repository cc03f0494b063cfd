// Labels that begin with a key. ` / ` separates lines.

import { expect, test } from 'vitest';
import { parse } from '../parser/parse.js';

const warningsOf = (text: string) => parse(text.replaceAll(' / ', '\n')).warnings;

test.each([
  ['write x = foo / append x bar', 2, 'append x += bar'],
  ['append x two words to S1 / read x', 1, 'append x += "two words"'],
  ['append x bar / expect x = bar on S1', 1, 'append x += bar'],
  ['append x / button "Go": append x += 1', 1, 'append x += text'],
])('%s warns of line %d', (text, line, meant) => {
  const [warning = '', ...others] = warningsOf(text) ?? [];
  expect(others).toEqual([]);
  expect(warning).toMatch(`line ${line}: `);
  expect(warning.split('write: ')[1]).toBe(meant);
});

test.each([
  'write x = foo / append "x bar"',
  'write x = foo / append “x bar”',
  'write x = foo / append SET x',
  'write x = foo / append x += bar',
  'append x / append x bar',
])('%s has no warning', (text) => {
  expect(warningsOf(text)).toBeUndefined();
});
