import { expect, test } from 'vitest';
import { Workshop } from '../../workshop.js';

test.each([
  ['S1, T3, 1, 1, 2', [3, 1, 1, 2], [1]],
  ['| S1 | T1 | T1 |\n| S2 | T1 | 1 |', [1, 1], [2]],
  ['S1, T1, T1, T2', [1, 1, 2], []],
  ['index,S1,S2\n1,T1,T1', [1], []],
  ['T1 1 1\nT2 1', [1, 1], []],
])('%j begins with the log %j, and mixes terms in the lines %j', async (text, terms, lines) => {
  const { logs, warnings } = await Workshop.shared().analyzeLogs(text);
  expect(logs[0]?.terms).toEqual(terms);
  expect(warnings).toMatchObject(lines.map((line) => ({ line, reason: 'mixedTerms' })));
});
