import type { Commit, Election, Membership, WayState } from '../../model/stage-facts.js';
import { ranges, span } from '../ranges.js';

/** Strings of the stage. */
export const cluster = {
  lost: { chance: 'lost', cut: 'cut', crashed: 'down', dropped: 'dropped', full: 'queue full' },
  linkQuality: ({ latencyMs, lossPermille }: Pick<WayState, 'latencyMs' | 'lossPermille'>): string =>
    [
      ...(latencyMs ? [`${span(latencyMs)} ms`] : []),
      ...(lossPermille === null ? [] : [`${lossPermille / 10}% loss`]),
    ].join(' · '),
  linkLabel: (a: number, b: number, there: WayState, back: WayState): string => {
    const [one, other] = [way(there), way(back)];
    return one === other
      ? `Link S${a} – S${b}, ${one}`
      : `Link S${a} – S${b}; from S${a} to S${b}: ${one}; from S${b} to S${a}: ${other}`;
  },
  allLinks: (quality: string): string => `All links: ${quality}`,
  wall: 'partition',
  healHint: 'Reconnect all links (H)',
  legendNote: 'T2 is the term. The arc around a server is its timer. A dotted line leads from a client to its server.',

  learner: 'Learner',
  outsider: 'not a member',
  /** The halves of a joint configuration. */
  half: { old: 'old', new: 'new' },
  writingSnapshot: (percent: number): string => `writing snapshot ${percent}%`,
  receivingSnapshot: (percent: number): string => `snapshot ${percent}%`,
  serverNotes: (notes: {
    elected: boolean;
    commits: boolean;
    member: Membership | null;
    picked: boolean;
  }): string[] => [
    ...(notes.picked ? ['picked for one side of a partition'] : []),
    ...(notes.member ? [MEMBERS[notes.member]] : []),
    ...(notes.elected ? ['in the quorum of the last election'] : []),
    ...(notes.commits ? ['in the quorum of the last commit'] : []),
  ],

  clientLabel: (name: string, server: number | null, request: string): string =>
    `Client ${name}${server === null ? '' : ` at S${server}`}: ${request}`,
  answer: {
    ok: 'OK',
    fail: 'failed',
    unknown: 'unknown',
    mismatch: 'no match',
    stale: (value: string): string => `${value} (stale)`,
  },

  menu: {
    crash: 'Crash',
    restart: 'Restart',
    pause: 'Pause',
    resume: 'Resume',
    timeout: 'Time out',
    isolate: 'Isolate',
    write: 'Write here',
    read: 'Read here',
    readLocal: 'Read local state (may be stale)',
    snapshot: 'Take snapshot',
    transfer: 'Make leader',
    remove: 'Remove',
    addLearner: 'Add as learner',
    why: 'Why?',
    more: 'More actions…',
    deliver: 'Deliver',
    drop: 'Drop',
    duplicate: 'Duplicate',
    delay: (ms: number): string => `Delay by ${ms} ms`,
    hold: 'Hold',
    release: 'Release',
    cut: 'Cut',
    reconnect: 'Reconnect',
    cutOneWay: (from: number, to: number): string => `Cut S${from} → S${to} only`,
    reconnectOneWay: (from: number, to: number): string => `Reconnect S${from} → S${to} only`,
    edit: 'Edit latency and loss…',
  },

  noVote: 'no vote',
  quorumKey: {
    elected: (leader: number): string => `elected S${leader}`,
    commits: (index: number): string => `stored entry ${index}`,
    both: 'in both',
  },
  quorums: 'Quorums',
  quorumsHint: 'Show the votes, and the quorums of the last election and the last commit',
  electedBy: ({ leader, term, servers }: Election): string => `${names(servers)} elected S${leader} for term ${term}`,
  committedBy: ({ leader, index, servers }: Commit): string =>
    `${names(servers)} stored entry ${index} when S${leader} committed it`,
  shared: (ids: readonly number[]): string =>
    ids.length === 0 ? 'No server is in both quorums' : `In both quorums: ${names(ids)}`,
  nothingDecided: 'No leader has been elected yet.',
  joint: (old: readonly number[], next: readonly number[]): string =>
    `Joint consensus needs a majority of\nC_old: ${names(old)} and of\nC_new: ${names(next)}`,

  linkForm: 'Link',
  linkFrom: 'From',
  linkTo: 'to',
  direction: 'Direction',
  bothWays: 'both ways',
  oneWay: (a: number, b: number): string => `S${a} → S${b} only`,
  latency: 'Latency, ms',
  shortest: 'Shortest latency in ms',
  longest: 'Longest latency in ms',
  loss: 'Loss, %',
  apply: 'Set',
  asUsual: 'As usual',
};

const MEMBERS: Record<Membership, string> = {
  old: 'votes in the old configuration only',
  new: 'votes in the new configuration only',
  both: 'votes in both configurations',
  learner: 'learner without a vote',
  outsider: 'not a member of the cluster',
};

function names(ids: readonly number[]): string {
  return ids.length === 0 ? 'nobody' : ranges(ids);
}

function way(state: WayState): string {
  const words = [
    ...(state.cut ? ['cut'] : []),
    ...(state.held ? ['holding messages'] : []),
    ...(state.flapping ? ['flapping'] : []),
    cluster.linkQuality(state),
  ].filter((word) => word !== '');
  return words.length === 0 ? 'connected' : words.join(', ');
}
