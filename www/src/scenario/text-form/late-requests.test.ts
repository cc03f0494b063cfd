// `wait for commit` and the like, after a write that its server does not take at once. `; ` separates lines.

import { expect, test } from 'vitest';
import { openCluster } from '../../../testing/open-cluster.js';

const open = (text: string) => openCluster({ script: `servers 3; elect S1; ${text}`.replaceAll('; ', '\n') });

test.each([
  'pause S1; write x = 1 to S1 nowait; resume S1',
  'pause S1; write y = 1 to S1 as B nowait; write x = 1 to S1 nowait; resume S1',
  'cluster {"options": {"snapshotMs": 300}, "rules": {"copyOnWrite": false}}; snapshot S1; write x = 1 nowait',
  'cluster {"clients": {"latencyMs": [50, 50]}}; write x = 1 nowait',
])('the wait is for the entry of that write: %s', async (text) => {
  using run = await open(`gap 0ms; ${text}; wait for commit; expect x = 1 on S1`);
  expect(run.runScript()).toBe(true);
});

test.each(['pause S1; write x = 1 to S1 nowait', 'pause S1; write x = 1 to S1 nowait; crash S1; restart S1; elect S1'])(
  'a write that is never taken has no entry to wait for: %s',
  async (text) => {
    await expect(open(`${text}; wait for replication`)).rejects.toThrow(/no leader accepted the last write/);
  },
);
