// @module-tag basic

import { expect, test } from 'vitest';
import type { StagingMove } from '../../analysis/staging-move.js';
import { Cluster } from '../../engine.js';
import { stageMove } from '../../moves/staging/staging.js';
import { eventOf, placeOf } from '../source.js';
import { decisionOfMove } from './deciding-event.js';

const electS1 = (cluster: Cluster): void => {
  stageMove(cluster, { kind: 'elect', server: 1 });
  cluster.advance(100);
};

function leaveS3Behind(cluster: Cluster): void {
  electS1(cluster);
  cluster.crash(3);
  cluster.propose(1, 'x=1');
  cluster.advance(100);
  cluster.crash(1);
  cluster.restart(3);
}

const CASES: [string, (cluster: Cluster) => unknown, StagingMove, object][] = [
  ['an election', () => {}, { kind: 'elect', server: 2 }, { kind: 'becomeLeader', server: 2 }],
  ['a transfer', electS1, { kind: 'elect', server: 2 }, { kind: 'becomeLeader', server: 2 }],
  [
    'a lost election',
    leaveS3Behind,
    { kind: 'elect', server: 3 },
    { kind: 'voteDenied', server: 2, data: { candidate: 3, reason: { type: 'logBehind' } } },
  ],
  [
    'an election without voters',
    (cluster) => cluster.partition([[1, 2], [3]]),
    { kind: 'elect', server: 3 },
    { kind: 'becomePreCandidate', server: 3 },
  ],
  ['a split vote', () => {}, { kind: 'splitVote' }, { kind: 'voteDenied', data: { reason: { type: 'alreadyVoted' } } }],
  [
    'a replication',
    (cluster) => [electS1(cluster), cluster.propose(1, 'x=1')],
    { kind: 'replicate', server: 2 },
    { kind: 'entriesAppended', server: 2 },
  ],
];

test.for(CASES)('the event that decided %s has a line of Rust', async ([, prepare, move, expected]) => {
  using cluster = await Cluster.create({ servers: 3, seed: 4 });
  prepare(cluster);
  const { begin, end } = stageMove(cluster, move);
  cluster.advance(500);
  const { event } = decisionOfMove(cluster, end) as { event: number };
  expect(eventOf(cluster, event)).toMatchObject(expected);
  expect(eventOf(cluster, event).step).toBeGreaterThan(begin);
  expect(placeOf(cluster, event)).not.toBeNull();
  expect(decisionOfMove(cluster, end - 1)).toBeUndefined();
});

test('a move without such an event leads to its last action, and an empty one to nothing', async () => {
  using cluster = await Cluster.create({ servers: 3, seed: 4 });
  electS1(cluster);
  expect(decisionOfMove(cluster, stageMove(cluster, { kind: 'elect', server: 1 }).end)).toBeUndefined();
  cluster.propose(1, 'x=1');
  const { end } = stageMove(cluster, { kind: 'replicate', server: 1 });
  expect(decisionOfMove(cluster, end)).toEqual({ step: end - 1 });
});
