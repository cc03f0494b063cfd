import { expect, test } from 'vitest';
import { Cluster } from '../../engine.js';
import { snapshotsWritten } from './facts.js';

test('a snapshot that is being written has a progress, until it is done', async () => {
  using cluster = await Cluster.create({ servers: 3, seed: 1, options: { snapshotMs: 400 } });
  cluster.advance(1_000);
  cluster.snapshot(2);
  cluster.advance(100);
  expect([...snapshotsWritten(cluster)]).toEqual([[2, 0.25]]);
  cluster.advance(400);
  expect(snapshotsWritten(cluster).size).toBe(0);
});
