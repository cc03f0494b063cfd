import { expect, test } from 'vitest';
import { type FrameServer, ROLE, STATUS } from '../../engine/frame.js';
import { Cluster } from '../../engine.js';
import { isOldLeader, newestServer } from './newest.js';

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

const long = { lastTerm: 2, lastIndex: 9 };
const recent = { lastTerm: 3, lastIndex: 4 };
const leaderIn = (term: number) => ({ role: ROLE.leader, term, lastTerm: 1, lastIndex: 1 });

test.for([
  ['the leader of the highest term', [leaderIn(4), leaderIn(5), recent]],
  ['a leader, before its followers', [recent, leaderIn(3)]],
  ['the later last term (§5.4.1)', [long, recent, recent]],
  ['the longer log', [recent, { ...recent, lastIndex: 5 }]],
  ['a crashed server, before an old leader', [leaderIn(2), { ...recent, status: STATUS.crashed }]],
] as const)('the newest log is that of %s', ([, servers]) => {
  expect(newestServer(servers.map((own, i) => ({ id: i + 1, ...own }) as FrameServer))?.id).toBe(2);
});
