// @module-tag basic

import { expect, test } from 'vitest';
import { staysSpare } from '../../sandbox/lab/author/steps.js';
import type { Action, Scenario } from '../index.js';
import { withoutSpares } from './spares.js';

test('a partition is described without the spares that a script never adds', () => {
  const partition: Action = { type: 'partition', groups: [[1], [2, 3, 4, 5]] };
  const script = [{ do: partition }, { do: { type: 'changeMembership', addLearner: 4 } }];
  const scenario = { cluster: { servers: 3, spares: 2 }, script } as Scenario;
  expect(withoutSpares(partition, (server) => staysSpare(scenario, server))).toEqual({
    type: 'partition',
    groups: [[1], [2, 3, 4]],
  });
});
