// At the line that decides, Scope has the operands of the decision.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { SourceAnchor } from '../../analysis/algorithm/anchors.js';
import { sourceOf } from '../../analysis/algorithm/source.js';
import { Cluster, type EventKind, type EventView } from '../../engine.js';
import { traceLines } from './trace-lines.js';

/** The variables before a line, in the step of an event. `visit` counts the times that the line runs, from 0. */
async function scopeAt(cluster: Cluster, event: EventView | undefined, place: SourceAnchor, visit = 0) {
  const { lines } = await traceLines(cluster, event?.id ?? -1);
  const { file, line } = sourceOf(place);
  return lines.filter((it) => it.file === file && it.line === line).at(visit)?.values;
}

async function scenario(name: string): Promise<Cluster> {
  const file = new URL(`../../../../scenarios/${name}.json`, import.meta.url);
  const cluster = await Cluster.fromScenario(readFileSync(file, 'utf8'));
  cluster.runScript({ maxSteps: 600 });
  return cluster;
}

test.for<[string, EventKind, SourceAnchor, object]>([
  ['figure-8', 'entriesTruncated', 'truncate', { index: 2, follower_term: 2, leader_term: 3 }],
  ['figure-8', 'entriesTruncated', 'consistencyCheck', { prev_log_index: 1, prev_log_term: 1, term_in_log: 1 }],
  ['consistency-check', 'appendRejected', 'entryTerm', { prev_log_index: 3, prev_log_term: 2, term: 1 }],
  [
    'figure-8',
    'becomeLeader',
    'votesGranted',
    { votes: [1, 2, 3].map((id) => [id, true]), configuration: { voters: [1, 2, 3, 4, 5] } },
  ],
  ['election-restriction', 'voteDenied', 'voteLog', { theirs: [1, 1], mine: [1, 2] }],
  ['figure-8', 'commitBlocked', 'commitOwnTerm', { index: 2, entry_term: 2, self: { current_term: 4 } }],
  ['install-snapshot', 'snapshotInstalled', 'installSnapshot', { index: 6, term_in_log: 'None', matches: false }],
  ['read-index', 'readsConfirmed', 'confirmReads', { answered: 4, self: { leadership: { reads: [{ round: 4 }] } } }],
])('%s: at the first %s, the line %s has its operands', async ([name, kind, place, expected]) => {
  using cluster = await scenario(name);
  const event = cluster.events({ limit: 100_000 }).find((it) => it.kind === kind);
  expect(await scopeAt(cluster, event, place)).toMatchObject(expected);
});

test('a leader that switches to a snapshot has the threshold beside the follower’s next index', async () => {
  using cluster = await Cluster.create({ servers: 3, spares: 1, seed: 1, network: { manual: true } });
  cluster.timeout(1);
  cluster.deliverAll();
  cluster.propose(1, 'x=1');
  cluster.deliverAll();
  cluster.snapshot(1);
  cluster.changeMembership({ addLearner: 4 });
  cluster.deliver({ to: 4 });
  cluster.deliver({ from: 4 });
  const [event] = cluster.lastEvents({ kinds: ['progressChanged'] });
  // The line runs for each follower, and S4 is the last.
  expect(await scopeAt(cluster, event, 'sendSnapshot', -1)).toMatchObject({
    first_retained_index: 3,
    peer: { id: 4, next_index: 1 },
  });
});

test('a read that begins has the number of pending reads and the term of the last entry', async () => {
  using cluster = await Cluster.create({ servers: 3, seed: 1, network: { manual: true } });
  cluster.timeout(1);
  cluster.deliverAll();
  for (const client of ['a', 'b']) cluster.client(client).get('x');
  const [event] = cluster.lastEvents();
  expect(await scopeAt(cluster, event, 'nothingOwn')).toMatchObject({ pending_reads: 1, last_term: 1 });
});
