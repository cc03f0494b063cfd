import { expect, onTestFinished, test } from 'vitest';
import { Cluster } from '../../engine.js';
import { indexFacts } from './indexes.js';

test('only a leader has the indexes, and matchIndex stays 0 for a follower that does not reply', async () => {
  const run = await Cluster.create({ servers: 3, spares: 1, seed: 1, options: { electionTimeoutMs: [1_000, 30_000] } });
  onTestFinished(() => run.dispose());
  expect(indexFacts(run, {})).toBeNull();
  run.crash(3);
  run.timeout(1);
  run.advance(500);
  const followers = [
    { server: 2, nextIndex: 2, matchIndex: 1 },
    { server: 3, nextIndex: 1, matchIndex: 0 },
  ];
  expect(indexFacts(run, {})).toEqual({ leader: 1, followers });
  expect(indexFacts(run, { server: 1 })).toEqual({ leader: 1, followers });
  expect(indexFacts(run, { server: 2 })).toBeNull();
});
