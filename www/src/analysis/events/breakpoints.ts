import type { Condition, EventView, MessageKind } from '../index.js';

/** An exact number, or a minimum. */
export type Bound = number | { atLeast: number };

/** The condition of a breakpoint. Every field that is given must match. */
export interface BreakWhen {
  /** Kind of the event, such as `becomeLeader`. */
  kind?: string;
  /** The server of the event: the sender when a message is sent, and the receiver when it arrives. */
  server?: number;
  /** The term in the event, or else the current term of its server. */
  term?: Bound;
  /** The log index in the event. */
  index?: Bound;
  /** Kind of the message that the event is about. */
  message?: MessageKind;
  /** The violated invariant, such as `I4`. */
  invariant?: string;
  /** A condition on the cluster right after the event. If it is the only field, the run stops when it becomes true. */
  while?: Condition;
  /** The number of hits to skip before stopping. */
  skip?: number;
}

/** A breakpoint as it is listed. */
export interface ListedBreakpoint {
  id: number;
  when: BreakWhen;
  enabled: boolean;
  hits: number;
  /** Whether the run is stopped at it. */
  here: boolean;
  /** Set from the console. It carries code, so it is not stored with the session. */
  scripted?: true;
}

/** Where a run has stopped, and at which breakpoints. */
export interface Hit {
  ids: readonly number[];
  /** The event that triggered it, if any. */
  event: EventView | null;
  branch: number;
  step: number;
  timeMs: number;
}

/** Kinds of event, in the groups in which they are offered. */
export const EVENT_GROUPS = {
  elections: [
    'becomeLeader',
    'becomeCandidate',
    'becomePreCandidate',
    'becomeFollower',
    'electionTimeout',
    'electionTimeoutDrawn',
    'voteGranted',
    'voteDenied',
    'voteCounted',
    'transferStarted',
    'transferRequested',
    'transferAborted',
  ],
  replication: [
    'commitAdvanced',
    'commitBlocked',
    'entriesAppended',
    'entriesTruncated',
    'appendAccepted',
    'appendRejected',
    'nextIndexMovedBack',
    'progressChanged',
    'applied',
  ],
  messages: ['sent', 'delivered', 'lost', 'duplicated', 'messageIgnored'],
  faults: ['crashed', 'restarted', 'torn', 'forgotten', 'wiped', 'forced', 'linkBroke', 'linkRecovered', 'acted'],
  disk: ['writeStarted', 'writeDurable'],
  clients: ['called', 'asked', 'redirected', 'resent', 'returned', 'readWaiting', 'readsConfirmed', 'refused'],
  membership: [
    'configurationChanged',
    'caughtUp',
    'snapshotBegun',
    'snapshotReceived',
    'snapshotInstalled',
    'restored',
    'logCompacted',
  ],
  checks: ['violated', 'expected'],
} as const;

export type EventGroup = keyof typeof EVENT_GROUPS;
export type EventKindName = (typeof EVENT_GROUPS)[EventGroup][number];
