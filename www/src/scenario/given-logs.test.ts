// @module-tag basic

import { expect, test } from 'vitest';
import { Workshop } from '../workshop.js';
import { safePrefixOf } from './given-logs.js';

test.each([
  '1 1 1 2 3 3 3 3; 1 1 1 2 3; 1 1 1 2 3 3 3 3; 1 1; 1 1 1 2 3 3 3',
  '1 2; 1 2; 1 2; 1; 1 3',
  '1 2 4; 1 2 4; 1 2 4; 1; 1 3',
  '1 2 4; 1 5; 1 5; 3; -',
  '1 1; 1 1; 1; 1',
  '1 1; 1 1; 1; 1 2',
  '1; -; -',
  '1 1',
])('the safe prefix of %s is that of the analysis', async (text) => {
  const { logs, safePrefix } = await Workshop.shared().analyzeLogs(text);
  expect(safePrefixOf(logs.map(({ terms }) => terms))).toEqual(safePrefix);
});
