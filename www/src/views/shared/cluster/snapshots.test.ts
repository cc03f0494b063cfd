import { expect, test } from 'vitest';
import { atLessonStep } from '../../../../testing/lesson-step.js';
import { Cluster } from '../../../engine.js';
import { snapshotProgress, snapshotsWritten } from './facts.js';

test('a snapshot that is being written has a progress, until it is done', async () => {
  using cluster = await Cluster.create({ servers: 3, seed: 1, options: { snapshotMs: 400 } });
  cluster.advance(1_000);
  cluster.snapshot(2);
  cluster.advance(100);
  expect([...snapshotsWritten(cluster)]).toEqual([[2, 0.25]]);
  cluster.advance(400);
  expect(snapshotsWritten(cluster).size).toBe(0);
});

test('a follower keeps its part of a snapshot while the link is cut', async () => {
  const frame = (await atLessonStep({ scenario: 'install-snapshot' }, 4)).frame();
  expect(frame.cut(1, 3)).toBe(true);
  expect(snapshotProgress(frame, 3)).toBeGreaterThan(0);
  expect(snapshotProgress(frame, 3)).toBeLessThan(1);
});

test('a follower that has installed a snapshot shows no progress, although its reply is still in flight', async () => {
  const frame = (await atLessonStep({ scenario: 'install-snapshot' }, 5)).frame();
  expect(frame.servers[2]?.lastIncludedIndex).toBe(6);
  expect(frame.progress(1, 3).snapshotSent).toBeGreaterThan(0);
  expect(snapshotProgress(frame, 3)).toBeNull();
});
