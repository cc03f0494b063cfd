import type { Intervention } from '../../../analysis/cluster/disks.js';
import type { Membership, WayState } from '../../../analysis/ring-facts.js';
import { span } from '../../ranges.js';

/** Strings of the ring. */
export const cluster = {
  lost: { chance: 'lost', cut: 'cut', crashed: 'down', dropped: 'dropped', full: 'queue full' },
  linkQuality: ({ latencyMs, lossPermille }: Pick<WayState, 'latencyMs' | 'lossPermille'>): string =>
    [
      ...(latencyMs ? [`${span(latencyMs)} ms`] : []),
      ...(lossPermille === null ? [] : [`${lossPermille / 10}% loss`]),
    ].join(' · '),
  linkLabel: (a: number, b: number, there: WayState, back: WayState): string => {
    const one = way(there);
    const other = way(back);
    return one === other
      ? `Link S${a} – S${b}, ${one}`
      : `Link S${a} – S${b}; from S${a} to S${b}: ${one}; from S${b} to S${a}: ${other}`;
  },
  allLinks: (quality: string): string => `All links: ${quality}`,
  wall: 'partition',
  joinsLater: 'Joins later',

  oldLeader: 'Old leader',
  learner: 'Learner',
  /** Follows another role. */
  learnerNote: 'learner',
  outsider: 'not a member',
  leaving: 'leaving',
  removed: 'removed',
  behind: (entries: number): string => `${entries} ${entries === 1 ? 'entry' : 'entries'} behind`,
  /** In place of the role of a server that an operator has stopped. */
  stopped: { wiped: 'Wiped', forced: 'Forced' },
  ownVoters: (names: string[]): string => `its voters: ${names.join(', ')}`,
  slowDisk: (ms: number): string => `slow disk: ${ms} ms`,
  diskLies: 'unreliable fsync',
  lostCommit: 'lost a committed entry',
  /** A candidate's votes in one half of a joint configuration. */
  half: {
    old: (granted: number, voters: number): string => `old ${granted} of ${voters}`,
    new: (granted: number, voters: number): string => `new ${granted} of ${voters}`,
  },
  /** Commands that are only labels, in a server's state. */
  applied: (labels: string[]): string => `applied ${labels.join(', ')}`,
  /** `null` stands for all servers. */
  stateOf: (servers: string | null, values: string) => `${servers ?? 'All servers'}: ${values}`,
  writingSnapshot: (percent: number): string => `writing snapshot ${percent}%`,
  receivingSnapshot: (percent: number): string => `snapshot ${percent}%`,
  restoringSnapshot: 'restoring snapshot',
  serverNotes: (notes: {
    elected: boolean;
    commits: boolean;
    member: Membership | null;
    picked: boolean;
    isOld?: boolean;
    intervention?: Intervention;
  }): string[] => [
    ...(notes.intervention ? [INTERVENTIONS[notes.intervention]] : []),
    ...(notes.isOld ? ['old leader'] : []),
    ...(notes.picked ? ['picked for one side of a partition'] : []),
    ...(notes.member && notes.member !== 'outsider' ? [MEMBERS[notes.member]] : []),
    ...(notes.elected ? ['in the quorum of the last election'] : []),
    ...(notes.commits ? ['in the quorum of the last commit'] : []),
  ],

  cardAt: (client: string, server: string): string => `${client} at ${server}`,
  clientsNotShown: (count: number): string => `${count} ${count === 1 ? 'client' : 'clients'} not shown`,
  clientLabel: (name: string, server: number | null, request: string): string =>
    `Client ${name}${server === null ? '' : ` at S${server}`}: ${request}`,
  operator: 'operator',
  change: {
    addLearner: (server: number): string => `add S${server} as learner`,
    addVoter: (server: number): string => `add S${server} as voter`,
    demote: (server: number): string => `demote S${server}`,
    remove: (server: number): string => `remove S${server}`,
    voters: (names: string[]): string => `change to ${names.join(', ')}`,
  },
  refused: (reason: string): string => (REFUSALS[reason] ? `refused: ${REFUSALS[reason]}` : 'refused'),
  answer: {
    ok: 'OK',
    fail: 'failed',
    unknown: 'unknown',
    mismatch: 'no match',
    stale: (value: string): string => `${value} (stale)`,
  },

  noVote: 'not voted',
  quorumKey: {
    elected: (leader: number): string => `elected S${leader}`,
    commits: (index: number): string => `counted for #${index}`,
    both: 'in both',
  },
};

const INTERVENTIONS = { wiped: 'disk wiped', forced: 'stopped for a forced recovery' };

/** The usual reasons to refuse a membership change. */
const REFUSALS: Record<string, string> = {
  noLeader: 'no leader',
  notLeader: 'not the leader',
  changePending: 'change pending',
  notCaughtUp: 'not caught up',
};

const MEMBERS = {
  old: 'votes in the old configuration only',
  new: 'votes in the new configuration only',
  both: 'votes in both configurations',
  learner: 'learner without a vote',
};

function way(state: WayState): string {
  const words = [
    ...(state.cut ? ['cut'] : []),
    ...(state.held ? ['holding messages'] : []),
    ...(state.flapping ? ['flapping'] : []),
    cluster.linkQuality(state),
  ].filter((word) => word !== '');
  return words.length === 0 ? 'connected' : words.join(', ');
}
