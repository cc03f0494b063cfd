// Finds the election timeouts that only restarted the timer, and what preceded them. raft-core reports no event for these
// (raft-core/DIVERGENCE.md, "The election timer"). Its thresholds are not applied here: every possible
// reason that occurred is reported.

import type { RunState } from '../../engine/run.js';
import type { EventView } from '../index.js';

type History = Pick<RunState, 'lastEvents'>;

/** What can earn an extra timeout. `diskMs` is how long the server has waited for its disk in its own election. */
export type ExtraTimeoutReason =
  { type: 'lateReplies' | 'slowDisk' | 'clockJump' } | { type: 'diskWait'; diskMs: number };

/** The reasons that occurred. If there are several, at least one of them earned the extra timeout. */
export interface ExtraTimeoutCause {
  reasons: ExtraTimeoutReason[];
}

/** After these events, a server has no extra timeouts and no late replies left. */
const RESETS = ['appendAccepted', 'snapshotReceived', 'becomeLeader', 'restarted'] as const;
/** The actions that make timers fire. A paused server notices a jump of its clock when it resumes. */
const CLOCK_ACTIONS: ReadonlySet<string> = new Set(['jumpClock', 'setClockRate', 'resume']);
/** How many of a server's latest timeouts are searched. A pre-vote and an election each draw one. */
const RECENT_TIMEOUTS = 4;
const MAX_EVENTS = 10_000;

/** The section of the manual on extra timeouts, on the site at `home`. */
export const extraTimeoutsUrl = (home: URL): string => new URL('docs/divergence.html#the-election-timer', home).href;

/** Whether an event is the restart of an election timer that ran out, and started no election. */
export function isExtraTimeout(run: History, event: EventView): boolean {
  const { kind, id, step, server, cause } = event;
  if (kind !== 'electionTimeoutDrawn' || server === null || step === 0) return false;
  if (cause !== null && !isClockAction(triggerOf(run, event))) return false;
  // A leader that steps down starts its election timer too.
  const nearby = run.lastEvents({ server, since: Math.max(0, id - 1), until: id + 2, kinds: ['becomeFollower'] });
  return !nearby.some((other) => other.step === step && other.cause === cause);
}

/** The cause of an event for which `isExtraTimeout` is true. */
export function causeOfExtraTimeout(run: History, { id: until, server: id, timeMs }: EventView): ExtraTimeoutCause {
  const server = id ?? 0;
  const [election] = run.lastEvents({ server, until, kinds: ['becomeCandidate', ...RESETS] });
  const slowDisk: ExtraTimeoutCause = { reasons: [{ type: 'slowDisk' }] };
  if (election?.kind !== 'becomeCandidate') return slowDisk;
  const votes = run.lastEvents({ server, since: election.id, until, kinds: ['voteGranted'], limit: MAX_EVENTS });
  if (votes.some((vote) => vote.kind === 'voteGranted' && !vote.data.preVote)) return slowDisk;

  const reasons: ExtraTimeoutReason[] = [];
  if (hadLateReply(run, server, election.id)) reasons.push({ type: 'lateReplies' });
  if (beganInClockJump(run, election)) reasons.push({ type: 'clockJump' });
  if (reasons.length === 0) return slowDisk;

  const [write] = run.lastEvents({ server, until, kinds: ['writeStarted', 'writeDurable', 'restarted'] });
  const isWriting = write?.kind === 'writeStarted';
  const diskMs = (isWriting ? timeMs : (write?.timeMs ?? 0)) - election.timeMs;
  if (isWriting || diskMs > 0) reasons.push({ type: 'diskWait', diskMs: Math.ceil(diskMs) });
  return { reasons };
}

/** The cause for which a server now waits longer than its election timeout. `null`: it has not been seen to. */
export function currentExtraTimeout(run: History, server: number): ExtraTimeoutCause | null {
  const since = run.lastEvents({ server, kinds: RESETS })[0]?.id ?? 0;
  const timeouts = run.lastEvents({ server, since, kinds: ['electionTimeoutDrawn'], limit: RECENT_TIMEOUTS });
  const extra = timeouts.find((event) => isExtraTimeout(run, event));
  if (!extra) return null;
  const cause = causeOfExtraTimeout(run, extra);
  // Only late replies carry over to the next election.
  return extra === timeouts[0] || cause.reasons.every(({ type }) => type === 'lateReplies') ? cause : null;
}

/** The rest of such a jump passes before even the fastest disk can store the candidate's vote. */
function beganInClockJump(run: History, election: EventView): boolean {
  const timeout = triggerOf(run, election);
  return timeout?.kind === 'electionTimeout' && isClockAction(triggerOf(run, timeout));
}

function triggerOf(run: History, { cause }: EventView): EventView | undefined {
  return cause === null ? undefined : run.lastEvents({ since: cause, until: cause + 1 })[0];
}

function isClockAction(event: EventView | undefined): boolean {
  return event?.kind === 'acted' && CLOCK_ACTIONS.has(event.data.type);
}

function hadLateReply(run: History, server: number, until: number): boolean {
  const since = run.lastEvents({ server, until, kinds: RESETS })[0]?.id ?? 0;
  return run
    .lastEvents({ server, since, until, kinds: ['messageIgnored'], limit: MAX_EVENTS })
    .some(
      ({ kind, data }) => kind === 'messageIgnored' && data.kind === 'RequestVoteReply' && data.reason === 'staleTerm',
    );
}
