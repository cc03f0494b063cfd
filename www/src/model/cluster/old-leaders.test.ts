import { expect, test } from 'vitest';
import { Cluster } from '../../engine.js';
import { isOldLeader } from './old-leaders.js';

const oldLeaders = (cluster: Cluster) =>
  cluster.frame().servers.flatMap((server) => (isOldLeader(server, cluster.frame()) ? server.id : []));

const create = (servers = 3, majority = true) =>
  Cluster.create({
    servers,
    seed: 1,
    rules: { preVote: false, checkQuorum: false, voteStickiness: false, majority },
    options: { electionTimeoutMs: [60_000, 120_000] },
    network: { latencyMs: [10, 10] },
  });

test('a leader is old from the next election until it steps down, even if its successor crashes', async () => {
  using cluster = await create();
  cluster.timeout(1);
  cluster.advance(100);
  cluster.partition([[1], [2, 3]]);
  cluster.timeout(2);
  expect(oldLeaders(cluster)).toEqual([]);
  cluster.advance(100);
  expect(oldLeaders(cluster)).toEqual([1]);
  cluster.crash(2);
  expect(oldLeaders(cluster)).toEqual([1]);
  cluster.restart(2);
  expect(oldLeaders(cluster)).toEqual([1]);
  cluster.heal();
  cluster.advance(300);
  expect(oldLeaders(cluster)).toEqual([]);
});

test('neither of two leaders of one term is old', async () => {
  using cluster = await create(4, false);
  cluster.partition([
    [1, 3],
    [2, 4],
  ]);
  cluster.timeout(1);
  cluster.timeout(2);
  cluster.advance(100);
  expect([1, 2].map((id) => cluster.inspect(id).role)).toEqual(['leader', 'leader']);
  expect(oldLeaders(cluster)).toEqual([]);
});
