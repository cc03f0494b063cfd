import { expect, test } from 'vitest';
import { Cluster } from '../../engine.js';
import { SubjectTracker } from './subject-tracker.js';

test.for([true, false])('the timeouts of spares are skipped on request: %s', async (skipsSpares) => {
  using cluster = await Cluster.create({ servers: 5, spares: 4, seed: 4 });
  const tracker = new SubjectTracker();
  const servers = Array.from({ length: 150 }, () => {
    cluster.step();
    return tracker.current(cluster, null, { explained: null, playing: true }, skipsSpares).explanation.server ?? 0;
  });
  expect(Math.max(...servers)).toBe(skipsSpares ? 5 : 9);
});
