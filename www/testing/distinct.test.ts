import { expect, test } from 'vitest';
import { distinctCases } from './distinct.js';

test('an equal case is kept once, with its newest release, and another result makes another case', () => {
  const cases = distinctCases(['172bb09', '4b4f5f8'], (release) => [
    { input: 'a', result: 1 },
    { input: 'b', result: release === '172bb09' ? 2 : 3 },
  ]);
  expect(cases).toEqual([
    { input: 'a', result: 1, release: '4b4f5f8' },
    { input: 'b', result: 2, release: '172bb09' },
    { input: 'b', result: 3, release: '4b4f5f8' },
  ]);
});
