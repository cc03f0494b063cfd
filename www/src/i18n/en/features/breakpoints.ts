import type { Bound, BreakWhen, EventGroup, EventKindName } from '../../../analysis/events/breakpoints.js';
import type { Condition } from '../../../analysis/index.js';

const KINDS: Record<EventKindName, string> = {
  becomeLeader: 'becomes leader',
  becomeCandidate: 'becomes candidate',
  becomePreCandidate: 'becomes pre-candidate',
  becomeFollower: 'becomes follower',
  electionTimeout: 'election timer expires',
  electionTimeoutDrawn: 'election timeout is chosen',
  voteGranted: 'vote is granted',
  voteDenied: 'vote is refused',
  voteCounted: 'vote is counted',
  transferStarted: 'leadership transfer starts',
  transferRequested: 'transfer target is told to start an election',
  transferAborted: 'leadership transfer is aborted',
  commitAdvanced: 'commitIndex advances',
  commitBlocked: 'commit is blocked',
  entriesAppended: 'entries are appended',
  entriesTruncated: 'entries are truncated',
  appendAccepted: 'AppendEntries is accepted',
  appendRejected: 'AppendEntries is rejected',
  nextIndexMovedBack: 'nextIndex decreases',
  progressChanged: 'replication state of a follower changes',
  applied: 'entries are applied',
  sent: 'message is sent',
  delivered: 'message arrives',
  lost: 'message is lost',
  duplicated: 'message is duplicated',
  messageIgnored: 'message is ignored',
  crashed: 'server crashes',
  restarted: 'server restarts',
  torn: 'torn write is found',
  forgotten: 'disk loses writes',
  wiped: 'disk is wiped',
  forced: 'recovery is forced',
  linkBroke: 'flapping link breaks',
  linkRecovered: 'flapping link recovers',
  acted: 'user or script acts',
  writeStarted: 'disk write starts',
  writeDurable: 'disk write is durable',
  called: 'client starts an operation',
  asked: 'request reaches a server',
  redirected: 'client is redirected',
  resent: 'client retries',
  returned: 'client gets a reply',
  readWaiting: 'read waits',
  readsConfirmed: 'reads are confirmed',
  refused: 'request is rejected',
  configurationChanged: 'configuration changes',
  caughtUp: 'learner has caught up',
  snapshotBegun: 'snapshot starts',
  snapshotReceived: 'snapshot chunk arrives',
  snapshotInstalled: 'snapshot is installed',
  restored: 'state machine is restored from a snapshot',
  logCompacted: 'log is compacted',
  violated: 'safety property is violated',
  expected: 'assertion is evaluated',
};

/** Strings of the breakpoints panel. */
export const breakpoints = {
  group: {
    elections: 'Elections',
    replication: 'Replication',
    messages: 'Messages',
    faults: 'Faults and actions',
    disk: 'Disk',
    clients: 'Clients',
    membership: 'Membership and snapshots',
    checks: 'Checks',
  } as Record<EventGroup, string>,
  kind: (kind: string): string => (Object.hasOwn(KINDS, kind) ? KINDS[kind as EventKindName] : kind),
  formLabel: 'New breakpoint',
  event: 'Pause when',
  anyEvent: 'any event',
  server: 'Server',
  anyServer: 'any',
  term: 'Term',
  index: 'Index',
  equal: 'equals',
  atLeast: 'at least',
  message: 'Message',
  anyMessage: 'any',
  invariant: 'Invariant',
  anyInvariant: 'any',
  only: 'Only while',
  always: 'always',
  states: {
    leads: 'a given server is leader',
    noLeader: 'there is no leader',
    twoLeaders: 'there are two leaders',
    down: 'a given server is down',
    behind: 'a given server is behind',
    committed: 'a majority has committed an index',
  },
  stateServer: 'Server to check',
  stateIndex: 'Up to index',
  skip: 'Hits to skip',
  more: 'More conditions',
  moreHint: 'All the conditions that you set must hold.',
  add: 'Add',
  needsOne: 'Choose at least one condition.',
  listLabel: 'Breakpoints',
  none: 'No breakpoints yet. Add one to pause the run right after a matching event, such as a server becoming leader.',
  number: (id: number): string => `Breakpoint ${id}`,
  hits: (count: number): string => (count === 1 ? '1 hit' : `${count} hits`),
  here: 'stopped here',
  runTo: 'Run to',
  runToHint: (id: number): string => `Run to the next hit of breakpoint ${id}`,
  runToNext: 'Run to next',
  runToNextHint: 'Run at full speed to the next enabled breakpoint (N)',
  remove: (id: number): string => `Delete breakpoint ${id}`,
  removed: (id: number): string => `Deleted breakpoint ${id}.`,
  clearHits: 'Reset hit counts',
  why: 'Why?',
  /** A breakpoint's condition in one line. */
  when: ({ kind, server, term, index, message, invariant, while: state, skip }: BreakWhen): string =>
    [
      kind === undefined ? '' : breakpoints.kind(kind),
      message ?? '',
      server === undefined ? '' : `S${server}`,
      term === undefined ? '' : `term ${bound(term)}`,
      index === undefined ? '' : `index ${bound(index)}`,
      invariant ?? '',
      state === undefined ? '' : `${kind === undefined ? 'when' : 'while'} ${stateInEnglish(state)}`,
      skip ? `after ${skip} ${skip === 1 ? 'hit' : 'hits'}` : '',
    ]
      .filter((part) => part !== '')
      .join(' · '),
};

function bound(value: Bound): string {
  return typeof value === 'number' ? String(value) : `≥ ${value.atLeast}`;
}

/** Covers the states that the form offers. Others, which a script can set, are shown as JSON. */
function stateInEnglish(state: Condition): string {
  switch (state.type) {
    case 'role':
      return `S${state.server} is ${state.role}`;
    case 'roles':
      return 'there are two leaders';
    case 'not':
      return state.condition.type === 'leader' ? 'there is no leader' : JSON.stringify(state);
    case 'status':
      return `S${state.server} is ${state.status === 'crashed' ? 'down' : state.status}`;
    case 'behind':
      return `S${state.server} is behind`;
    case 'committed':
      return `a majority has committed index ${state.index}`;
    default:
      return JSON.stringify(state);
  }
}
