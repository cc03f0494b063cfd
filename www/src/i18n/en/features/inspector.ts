import type { ServerView } from '../../../analysis/index.js';

/** Strings of the inspector. */
export const inspector = {
  nothingSelected: 'Select a server, a message or a link.',
  proposal: (index: number): string => `p=${index}`,
  none: 'none',
  lastEntry: (index: number, term: number): string => (index === 0 ? 'empty' : `index ${index}, term ${term}`),
  leaderKnown: 'known leader',
  voters: 'voters',
  configuration: ({ voters, votersOutgoing, learners }: ServerView['configuration']): string =>
    [
      servers(voters),
      votersOutgoing.length > 0 ? `and a majority of ${servers(votersOutgoing)} (joint)` : '',
      learners.length > 0 ? `learners ${servers(learners)}` : '',
    ]
      .filter((part) => part !== '')
      .join(' · ') || 'no configuration',
  snapshot: 'snapshot',
  snapshotFact: ({ lastIncludedIndex, lastIncludedTerm, bytes }: NonNullable<ServerView['snapshot']>): string =>
    `up to index ${lastIncludedIndex}, term ${lastIncludedTerm}, ${bytes} bytes`,
  takingSnapshot: 'taking a snapshot',
  upTo: (index: number): string => `up to index ${index}`,
  lease: 'lease',
  leaseHeld: 'held: reads need no heartbeat round',
  progressWord: ({ state, snapshot, catchUp }: ServerView['progress'][number]): string =>
    [
      snapshot ? `${state} ${snapshot.sent} of ${snapshot.total} bytes` : state,
      catchUp ? `learner, ${catchUp.rounds} rounds${catchUp.caughtUp ? ', caught up' : ''}` : '',
    ]
      .filter((part) => part !== '')
      .join(' · '),
  progressCaption: 'Replication progress',
  progressState: 'state',
  stateMachine: 'state machine',
  empty: 'empty',
  sentAt: 'sent at',
  arrivesAt: 'arrives at',
  whySent: 'Why was it sent?',
};

function servers(ids: readonly number[]): string {
  return ids.map((id) => `S${id}`).join(' ');
}
