// A stale lease read is blamed on a forced election only if the lease relied on its candidate.

import { expect, test } from 'vitest';
import { Cluster, type Scenario } from '../../engine.js';
import { compile } from '../../publish/markdown/recorder.js';

const FORCE_S3 = 'do {"type": "timeout", "server": 3}; wait 200ms';
const LYING_S2 = 'disk S2 lies; elect S1; write x = 1; cut S1 S3; wait 4s; crash S2; isolate S1; restart S2';

test.for([
  ['a lying disk', `${LYING_S2}; elect S3`],
  ['a lying disk, with a candidate that has just restarted', `${LYING_S2}; crash S3; restart S3; ${FORCE_S3}`],
])('%s is not taken for a forced election', async ([, lines]) => {
  const text = `servers 3; leases; ${lines}; write x = 2 to S3; read x from S1 lease as B`;
  using cluster = await Cluster.fromScenario((await compile(text.replaceAll('; ', '\n'))) as Scenario);
  cluster.runScript();
  const stale = cluster.violations().filter(({ contradiction }) => contradiction[0].type === 'acknowledged');
  expect(stale.map(({ contradiction }) => contradiction[1].type)).toEqual(['answered']);
});
