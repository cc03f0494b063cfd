// @module-tag basic

import { expect, test } from 'vitest';
import type { Action } from '../index.js';
import { withoutSpares } from './spares.js';

test('a partition is described without the spares', () => {
  const partition: Action = { type: 'partition', groups: [[1], [2, 3, 4, 5]] };
  expect(withoutSpares(partition, (server) => server === 5)).toEqual({ type: 'partition', groups: [[1], [2, 3, 4]] });
});
