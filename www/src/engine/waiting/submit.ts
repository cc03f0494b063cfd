// Sends a request to the current leader, and throws unless the leader appends it.

import type { Membership } from '../../generated/glue.js';
import { ancestry } from '../ancestry.js';
import * as shapes from '../argument-checks.js';
import * as is from '../arguments.js';
import type { Cluster } from '../cluster.js';
import { RaftError } from '../error.js';
import { ALL_EVENTS } from '../last-events.js';
import type { ActOutcome } from '../outcome.js';
import { waitingError } from './reasons.js';

/** An entry that a leader has appended, on the current branch. It may still be lost. */
export interface Submission {
  index: number;
  term: number;
  /** The request, if it is a membership change. */
  change?: Membership;
  /**
   * The servers of `change.learners` that were no members before.
   * @internal
   */
  joining?: number[];
}

const member = shapes.serverRef;
const members = is.list(member);

/** The engine checks that the fields make up one change. */
const membership = is.object({
  addLearner: member,
  addVoter: member,
  demote: member,
  remove: member,
  voters: members,
  learners: members,
}) as is.Check<Membership>;

const submission = is.object(
  { index: is.count(1), term: is.count(1), change: membership, joining: members },
  'index',
  'term',
) as is.Check<Submission>;

/** The branch and the step at which each submission was made. Another branch can have another entry of the same index and term. */
const origins = new WeakMap<object, { cluster: Cluster; branch: number; step: number }>();

/** Throws unless the value is a submission of the current branch. */
export function checkedSubmission(cluster: Cluster, value: unknown, path: string): Submission {
  if ('firstEvent' in Object(value)) throw waitingError('outcomeAsGoal', {}, { path });
  const checked = submission(value, path);
  stepOfSubmission(cluster, value as Submission, path);
  return checked;
}

/** The step at which `submit` returned this very object, or `undefined` for any other. Throws if the current branch lacks that step. */
export function stepOfSubmission(cluster: Cluster, value: { index: number }, path: string): number | undefined {
  const origin = origins.get(value);
  if (origin?.cluster !== cluster) return undefined;
  const way = ancestry(cluster.branches(), cluster.frame().header.branch);
  if (way.some(({ branch, upTo }) => branch === origin.branch && origin.step <= upTo)) return origin.step;
  throw waitingError('submissionOfOtherBranch', { index: value.index, branch: origin.branch }, { path });
}

export function submit(cluster: Cluster, request: string | Membership): Submission {
  const entry = sendToLeader(cluster, request);
  const { branch, step } = cluster.frame().header;
  origins.set(entry, { cluster, branch, step });
  return entry;
}

function sendToLeader(cluster: Cluster, request: string | Membership): Submission {
  const checked = typeof request === 'string' ? request : membership(request, 'request');
  const leader = cluster.leader();
  if (leader === null)
    throw waitingError('submitWithoutLeader', {}, { reason: { type: 'noLeader' }, leaderHint: null });
  if (typeof checked === 'string') return appendedEntry(cluster, leader, cluster.propose(leader, checked));

  const { voters, learners } = cluster.inspect(leader).configuration;
  const named = ('learners' in checked && checked.learners) || [];
  const joining = named.filter((id) => !voters.includes(id) && !learners.includes(id));
  const entry = appendedEntry(cluster, leader, cluster.changeMembership(checked, { server: leader }));
  return { ...entry, change: checked, ...(joining.length > 0 && { joining }) };
}

/** The entry of a request. A refused change becomes the error that `propose` throws for a refused command. */
function appendedEntry(cluster: Cluster, leader: number, { index, refused, firstEvent }: ActOutcome): Submission {
  for (const { kind, data } of cluster.lastEvents({ since: firstEvent, limit: ALL_EVENTS, kinds: ['entriesAppended'] }))
    if (kind === 'entriesAppended' && data.last === index) return { index: data.last, term: data.term };
  const { text: cause = '', ...details } = refused ?? {};
  const spare = spareToAdd(cluster, refused);
  const call = spare === null ? '' : `waitFor(cluster.submit({ addLearner: ${spare} }))`;
  const wording = { reason: 'requestRefused', args: { server: String(leader), cause, ...(call && { call }) } };
  const advice = call && `. First call ${call}`;
  throw new RaftError('refused', `S${leader} refuses the request: ${cause}${advice}`, details, wording);
}

/** The server that a refused change would have made a voter, if it is not even a learner yet. */
export function spareToAdd(cluster: Cluster, refused: ActOutcome['refused']): number | null {
  if (refused?.reason.type !== 'notCaughtUp' || refused.leaderHint === null) return null;
  const { node } = refused.reason;
  return cluster.inspect(refused.leaderHint).configuration.learners.includes(node) ? null : node;
}
