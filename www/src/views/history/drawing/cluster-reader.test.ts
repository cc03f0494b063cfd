// The leaders' bands and the retries, against what the Sandbox shows at each step.

import { expect, test } from 'vitest';
import { Random } from '../../../../../course/challenges/exercises/random.js';
import { openCluster } from '../../../../testing/open-cluster.js';
import { randomSandboxAction } from '../../../../testing/random-actions.js';
import { seedsUpTo, sized } from '../../../../testing/sized.js';
import { readMembership } from '../../../analysis/cluster/membership.js';
import { isOldLeader } from '../../../analysis/cluster/newest.js';
import { ROLE, STATUS } from '../../../engine/frame.js';
import type { RunState } from '../../../engine/run.js';
import { type Action, type Cluster, RaftError } from '../../../engine.js';
import { HistoryFeed, operationOf } from '../feed.js';
import type { Leadership } from './facts.js';
import { StoryReader } from './story-reader.js';

const SERVERS = [1, 2, 3, 4, 5];
const MOVES = 14;

/** Each leader with its term, and whether the ring, the logs and the inspector call it an old leader. */
function leadersInSandbox(state: RunState): string[] {
  const { servers } = readMembership(state);
  const frame = state.frame();
  return frame.servers
    .filter(({ role, status }) => role === ROLE.leader && status !== STATUS.crashed)
    .map((server) => {
      const isOld = isOldLeader({ ...server, status: STATUS.up }, frame, servers[server.id - 1]?.peers);
      return `S${server.id} T${server.term}${isOld ? ' old' : ''}`;
    });
}

const bandsAt = (leaderships: readonly Leadership[], step: number): string[] =>
  leaderships
    .filter(({ from, to }) => from.step <= step && step < (to?.step ?? Infinity))
    .map(({ server, term, successor }) => `S${server} T${term}${successor && successor.at.step <= step ? ' old' : ''}`)
    .sort();

const isolate = (...side: number[]): Action => ({
  type: 'partition',
  groups: [side, SERVERS.filter((id) => !side.includes(id))],
});

/** Makes a cluster of the survivors, apart from the other servers. */
const split = (...survivors: number[]): Action[] => [
  isolate(...survivors),
  { type: 'force', servers: survivors },
  ...survivors.map((server): Action => ({ type: 'restart', server })),
];

function randomMove(cluster: Cluster, random: Random): Action[] {
  const server = random.pick(SERVERS);
  const leader = cluster.frame().servers.findLast(({ role }) => role === ROLE.leader)?.id ?? server;
  const wiped = random.pick([server, leader]);
  if (random.chance(0.5)) return [randomSandboxAction(cluster, random)];
  return random.pick<Action[]>([
    [isolate(leader)],
    [{ type: 'timeout', server }],
    [{ type: 'heal' }],
    split(...new Set([server, random.pick([server, leader])])),
    [
      { type: 'wipe', server: wiped },
      { type: 'restart', server: wiped },
    ],
  ]);
}

/** Performs the actions that the engine accepts. */
function attempt(cluster: Cluster, actions: Action[]): void {
  for (const action of actions)
    try {
      cluster.act(action);
    } catch (error) {
      if (!(error instanceof RaftError) || error.code === 'internal') throw error;
    }
}

/** Without CheckQuorum, a leader that is cut off goes on leading. */
async function openWithLeader(seed: number): Promise<Cluster> {
  const cluster = await openCluster({ servers: SERVERS.length, spares: 0, seed, preset: 'paper' });
  cluster.timeout(1);
  cluster.advance(100);
  cluster.client('A').put('x', '1');
  cluster.advance(100);
  return cluster;
}

/** In session 82, a leader becomes old in a step without an election. */
const SEEDS = sized({ ci: [...seedsUpTo(11), 82], full: seedsUpTo(300) });

test.for(SEEDS)('session %i has the leaders of the Sandbox', async (seed) => {
  using cluster = await openWithLeader(seed);
  const random = new Random(seed);
  const feed = new HistoryFeed();
  if (seed % 2 === 0) attempt(cluster, split(random.pick(SERVERS)));
  for (let move = 0; move < MOVES; move++) {
    cluster.advance(random.pick([0, 30, 400]));
    attempt(cluster, randomMove(cluster, random));
    feed.read(cluster);
  }
  const { step: last, timeMs } = cluster.frame().header;
  const { leaderships } = feed.read(cluster).cluster;
  expect(new StoryReader(cluster).readUpTo({ step: last, timeMs }).leaderships).toEqual(leaderships);
  for (let step = 0; step <= last; step++)
    expect(bandsAt(leaderships, step), `step ${step}`).toEqual(leadersInSandbox(cluster.at(step)));
});

test('a later term in another cluster does not make a leader old', async () => {
  using cluster = await openWithLeader(1);
  attempt(cluster, split(5));
  cluster.advance(500);
  const { leaderships } = new HistoryFeed().read(cluster).cluster;
  expect(bandsAt(leaderships, cluster.frame().header.step)).toEqual(['S1 T1', 'S5 T2']);
});

test('an old leader is no longer old once a forced recovery has taken all servers with a later term', async () => {
  using cluster = await openWithLeader(1);
  cluster.act(isolate(1, 2));
  cluster.advance(1_000);
  cluster.act({ type: 'force', servers: [3, 4, 5] });
  const { step } = cluster.frame().header;
  const { leaderships } = new HistoryFeed().read(cluster).cluster;
  expect(bandsAt(leaderships, step - 1)).toContain('S1 T1 old');
  expect(bandsAt(leaderships, step)).toEqual(['S1 T1']);
});

test('a retry belongs to the write before it, although the next write has the same time', async () => {
  using cluster = await openWithLeader(1);
  const client = cluster.client('B');
  client.put('x', '2');
  client.retry();
  client.put('x', '3');
  const { operations, cluster: reader } = new HistoryFeed().read(cluster);
  expect(operations.map((view) => operationOf(view, reader).attempts.length)).toEqual([1, 2, 1]);
});
