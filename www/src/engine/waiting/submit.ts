// Sends a request to the current leader, and throws unless the leader appends it.

import type { Membership } from '../../generated/glue.js';
import { ancestry } from '../ancestry.js';
import * as shapes from '../argument-checks.js';
import * as is from '../arguments.js';
import type { Cluster } from '../cluster.js';
import { RaftError } from '../error.js';
import { ALL_EVENTS } from '../last-events.js';
import type { ActOutcome } from '../outcome.js';
import { eventWithId } from './entry-identity.js';
import { waitingError } from './reasons.js';

/** An entry that a leader has appended. It may still be lost. It is plain data, so a copy works like the original. */
export interface Submission {
  index: number;
  term: number;
  /** The branch on which it was submitted. Another branch can have another entry with the same index and term. */
  branch: number;
  /** The step in which it was submitted. */
  step: number;
  /** The id of the event in which the leader appended it. */
  event: number;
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

const entry = { index: is.count(1), term: is.count(1), branch: is.count(), step: is.count(1), event: is.count() };

const submission = is.object(
  { ...entry, change: membership, joining: members },
  'index',
  'term',
  'branch',
  'step',
  'event',
) as is.Check<Submission>;

/** Throws unless the value is a submission of the current branch. */
export function checkedSubmission(cluster: Cluster, value: unknown, path: string): Submission {
  if ('firstEvent' in Object(value)) throw waitingError('outcomeAsGoal', {}, { path });
  const checked = submission(value, path);
  const { index, branch, step } = checked;
  const branches = cluster.branches();
  const way = ancestry(branches, cluster.frame().header.branch);
  if (branch < branches.length && !way.some((one) => one.branch === branch && step <= one.upTo))
    throw waitingError('submissionOfOtherBranch', { index, branch }, { path });
  if (branch < branches.length && isInRun(cluster, checked)) return checked;
  const problem = `this run has no request that became entry ${index} in step ${step}`;
  throw new RaftError('invalidArgument', `${problem}: pass a result of this cluster's submit()`, { path });
}

/** Whether the current branch has the submission's event. After a seek to an earlier step, that event is not readable. */
function isInRun(cluster: Cluster, { index, term, step, event }: Submission): boolean {
  const { header } = cluster.frame();
  if (header.step < step) return step <= header.headStep;
  const found = eventWithId(cluster, event);
  return found?.kind === 'entriesAppended' && found.data.last === index && found.data.term === term;
}

export function submit(cluster: Cluster, request: string | Membership): Submission {
  const checked = typeof request === 'string' ? request : membership(request, 'request');
  const leader = cluster.leader();
  if (leader === null)
    throw waitingError('submitWithoutLeader', {}, { reason: { type: 'noLeader' }, leaderHint: null });
  if (typeof checked === 'string') return appendedEntry(cluster, leader, cluster.propose(leader, checked));

  const { voters, learners } = cluster.inspect(leader).configuration;
  const named = ('learners' in checked && checked.learners) || [];
  const joining = named.filter((id) => !voters.includes(id) && !learners.includes(id));
  const appended = appendedEntry(cluster, leader, cluster.changeMembership(checked, { server: leader }));
  return { ...appended, change: checked, ...(joining.length > 0 && { joining }) };
}

/** The entry of a request. A refused change becomes the error that `propose` throws for a refused command. */
function appendedEntry(cluster: Cluster, leader: number, { index, refused, firstEvent }: ActOutcome): Submission {
  const { branch, step } = cluster.frame().header;
  const appends = cluster.lastEvents({ since: firstEvent, limit: ALL_EVENTS, kinds: ['entriesAppended'] });
  for (const { id, kind, data } of appends)
    if (kind === 'entriesAppended' && data.last === index) return { index, term: data.term, branch, step, event: id };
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
