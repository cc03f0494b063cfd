// Finds the line of raft-core that ignored a message or refused a request.

import type { Refusal } from '../../engine/catalog/types.js';
import type { SourceAnchor } from './anchors.js';
import type { EventOf, Handling } from './handling.js';

export function findIgnoreLine(
  handling: Handling,
  { data: { kind, reason } }: EventOf<'messageIgnored'>,
): SourceAnchor {
  const { success, index = 0, entries = 0 } = handling.message ?? {};
  const byKind = (places: Partial<Record<typeof kind, SourceAnchor>>, otherwise: SourceAnchor) =>
    places[kind] ?? otherwise;
  switch (reason) {
    case 'notForMe':
    case 'leadsItself':
      return reason;
    case 'notAVoter':
      return 'timeoutNowNotAVoter';
    case 'notLeader':
      return 'readNotLeader';
    case 'earlierMembership':
      return 'replyOfEarlierMembership';
    case 'busy':
      return byKind({ ReadIndex: 'followerReadsBusy' }, 'diskStalled');
    case 'staleTerm':
      return byKind({ PreVoteReply: 'preVoteStale' }, 'staleMessage');
    case 'notAsked':
      return byKind(
        { RequestVoteReply: 'voteNotAsked', PreVoteReply: 'preVoteNotAsked', ReadIndexReply: 'readReplyNotAsked' },
        'replyNotAsked',
      );
    case 'notAMember':
      return byKind(
        { RequestVoteReply: 'voteOfNonMember', PreVoteReply: 'preVoteOfNonMember', ReadIndex: 'readOfNonMember' },
        'replyOfNonMember',
      );
    case 'outdated':
      return byKind(
        {
          // Only the reply to a stale term has no index.
          AppendEntriesReply: index === 0 ? 'appendReplyOutdated' : 'rejectionOutdated',
          InstallSnapshotReply: success === false ? 'snapshotReplyOutdated' : 'chunkReplyOutdated',
          ReadIndex: 'readRepeated',
        },
        'readReplyOutdated',
      );
    case 'impossible': {
      const { lastIncludedIndex } = handling.entry('before', 0);
      const spansSnapshot = index < lastIncludedIndex && lastIncludedIndex <= index + entries;
      return byKind(
        {
          AppendEntries: spansSnapshot ? 'contradictsSnapshot' : 'impossible',
          AppendEntriesReply: success ? 'matchImpossible' : 'rejectionImpossible',
          InstallSnapshotReply: success ? 'matchImpossible' : 'offsetImpossible',
          TimeoutNow: 'timeoutNowImpossible',
        },
        'impossible',
      );
    }
  }
}

/** The line for each refusal. It is `null` if the simulator refuses, and not the core. */
const REFUSALS: Record<Refusal['type'], SourceAnchor | null> = {
  noLeader: null,
  crashed: null,
  paused: null,
  takingSnapshot: null,
  leadershipLost: 'leadershipLost',
  leaderChanged: 'leaderChanged',
  notLeader: 'proposeNotLeader',
  commandTooLarge: 'proposeTooLarge',
  transferInProgress: 'proposeInTransfer',
  busy: 'proposeBusy',
  alreadyLeader: 'alreadyLeader',
  targetNotAVoter: 'targetNotAVoter',
  knowsNoLeader: 'knowsNoLeader',
  nothingOwn: 'nothingOwn',
  readsBusy: 'readsBusy',
  changePending: 'changePending',
  nothingCommitted: 'changeTooEarly',
  notCaughtUp: 'notCaughtUp',
  nothingToChange: 'changeInvalid',
  notAMember: 'changeInvalid',
  noVoters: 'changeInvalid',
  tooManyMembers: 'changeInvalid',
  notApplied: 'compactNotApplied',
  alreadyCompacted: 'alreadyCompacted',
  noConfiguration: 'noConfiguration',
  snapshotTooLarge: 'snapshotTooLarge',
  transferUnderway: 'transferUnderway',
  lostEntries: 'lostEntries',
  readExpired: 'readExpired',
};

export function findRefusalLine({ action }: Handling, { type }: Refusal): SourceAnchor | null {
  if (action === 'changeMembership' && type === 'notLeader') return 'changeNotLeader';
  if (action === 'changeMembership' && type === 'transferUnderway') return 'changeInTransfer';
  if (action === 'transferLeadership' && type === 'notLeader') return 'transferNotLeader';
  return REFUSALS[type];
}
