// The rules that a node applies to a message. The events tell which check failed, so the checks before it passed.

import type { EventView } from '../../engine.js';
import type { SourceAnchor } from './anchors.js';
import { commitMajorityRow, higherTermRow, rowsOfEvent, unpersistedVoteRows } from './events.js';
import type { EventOf, Handling } from './handling.js';
import { notReached, type Row, row } from './rows.js';

type Message = EventOf<'delivered'>['data'];

/** A received message, and the result of comparing its term with the receiver's. */
interface Received {
  handling: Handling;
  message: Message;
  hasAdopted: boolean;
  terms(): { term: number; currentTerm: number };
}

export function rowsOfMessage(handling: Handling, message: Message): Row[] {
  const steppedDown = handling.find('becomeFollower', ({ data }) => data.reason.type === 'higherTerm');
  const keptRole = !steppedDown && adoptsSilently(handling, message);
  const hasAdopted = keptRole || steppedDown !== undefined;
  const terms = () => ({ term: message.term, currentTerm: hasAdopted ? message.term : handling.before.currentTerm });
  const first = handling.events.filter(({ id }) => steppedDown && id <= steppedDown.id);
  const rows = [
    ...(keptRole ? [higherTermRow(handling)] : first.flatMap((event) => rowsOfEvent(handling, event))),
    ...checkRows({ handling, message, hasAdopted, terms }),
  ];
  const explained = new Set(rows.flatMap(({ events }) => events));
  const rest = handling.events.filter((event) => !explained.has(event));
  return [...rows, ...rest.flatMap((event) => rowsOfEvent(handling, event))];
}

/** Whether the node adopted the message's term without stepping down. The core reports no event for that. */
function adoptsSilently(handling: Handling, { kind, term, success }: Message): boolean {
  // A granted pre-vote has the term of the election that it may start.
  if (!handling.step.isOff('stepDownOnHigherTerm') || (kind === 'PreVoteReply' && success)) return false;
  return handling.before.currentTerm !== term && handling.after.currentTerm === term;
}

function checkRows(received: Received): Row[] {
  switch (received.message.kind) {
    case 'RequestVote':
    case 'PreVote':
      return requestVoteRows(received);
    case 'AppendEntries':
      return leaderMessageRows(received, 'appendTerm', appendEntriesRows);
    case 'InstallSnapshot':
      return leaderMessageRows(received, 'snapshotTerm', installSnapshotRows);
    case 'AppendEntriesReply':
    case 'InstallSnapshotReply':
      return acknowledgementRows(received);
    default:
      return [];
  }
}

function requestVoteRows({ handling, message, hasAdopted, terms }: Received): Row[] {
  const verdict = handling.find('voteDenied') ?? handling.find('voteGranted');
  if (!verdict) return [];
  const { candidate, term, preVote } = verdict.data;
  const denial = verdict.kind === 'voteDenied' ? verdict.data.reason : undefined;
  const isLaterTerm = () => !hasAdopted && term > handling.before.currentTerm;
  const vote = () => ({ candidate, votedFor: hasAdopted || isLaterTerm() ? null : handling.before.votedFor });
  const logs = () => {
    const { lastLogTerm, lastLogIndex } = handling.rpc('RequestVote');
    const { lastIndex } = handling.entry('before', 0);
    const lastTerm = handling.entry('before', lastIndex).term ?? 0;
    return { candidateLastTerm: lastLogTerm, candidateLastIndex: lastLogIndex, lastTerm, lastIndex };
  };
  const termCheck = row('voteTerm', 'passed', 'voteTerm', () => ({ ...terms(), preVote }));
  const voteCheck = row('voteOnce', 'passed', 'voteOnce', vote);
  const logCheck = row('voteLog', 'passed', 'voteLog', logs);
  const failed = (check: Row): Row => ({ ...check, outcome: 'failed', events: [verdict] });
  switch (denial?.type) {
    case 'leaderAlive': {
      const sticky = (place: SourceAnchor) =>
        row('stickiness', 'failed', place, { remainingMs: denial.ticks }, verdict);
      // The core checks stickiness twice. The first check comes before the term is adopted.
      return isLaterTerm()
        ? [sticky('leaderAlive'), ...notReached('voteTerm', 'voteOnce', 'voteLog', 'grantVote')]
        : [termCheck, voteCheck, sticky('leaseActive'), ...notReached('voteLog', 'grantVote')];
    }
    case 'staleTerm':
      return [failed(termCheck), ...notReached('voteOnce', 'voteLog', 'grantVote')];
    case 'alreadyVoted':
      return [termCheck, failed(voteCheck), ...notReached('voteLog', 'grantVote')];
    case 'logBehind':
      return [termCheck, voteCheck, failed(logCheck), ...notReached('grantVote')];
    case undefined: {
      const isUnprotected = handling.step.isOff('voteStickiness') && (hasAdopted || isLaterTerm());
      return [
        ...(isUnprotected ? [row('stickiness', 'off', 'leaderAlive', { remainingMs: null })] : []),
        termCheck,
        voteCheck,
        logCheck,
        row('grantVote', 'done', 'grantVote', { candidate, term: message.term, preVote }, verdict),
        ...(preVote ? [] : unpersistedVoteRows(handling)),
      ];
    }
  }
}

const RULES_AFTER_TERM_CHECK = {
  appendTerm: ['consistencyCheck', 'appendNew', 'followCommit'],
  snapshotTerm: ['snapshotIsNew', 'snapshotChunk', 'installSnapshot'],
} as const;

/** What AppendEntries and InstallSnapshot share: the check of the term, and following the sender. */
function leaderMessageRows(
  received: Received,
  rule: keyof typeof RULES_AFTER_TERM_CHECK,
  then: (received: Received) => Row[],
): Row[] {
  const { handling, message, terms } = received;
  const ignored = handling.find('messageIgnored');
  const reason = ignored?.data.reason;
  if (reason === 'staleTerm')
    return [row(rule, 'failed', 'staleLeader', terms, ignored), ...notReached(...RULES_AFTER_TERM_CHECK[rule])];
  if (reason === 'impossible') return [];
  const termCheck = row(rule, 'passed', 'staleLeader', terms);
  if (reason === 'leadsItself') return [termCheck];
  const heard = handling.find('becomeFollower', ({ data }) => data.reason.type === 'leaderHeard');
  const follows = heard
    ? rowsOfEvent(handling, heard)
    : [row('followLeader', 'passed', 'leaderContact', { leader: message.from, term: message.term })];
  return [termCheck, ...follows, ...then(received)];
}

function appendEntriesRows({ handling, message: { index: prevLogIndex, entries } }: Received): Row[] {
  const logs = () => {
    const { term: termAtPrev, lastIndex } = handling.entry('before', prevLogIndex);
    return { prevLogIndex, prevLogTerm: handling.rpc('AppendEntries').prevLogTerm, termAtPrev, lastIndex };
  };
  const rejected = handling.find('appendRejected');
  if (rejected) {
    const place = rejected.data.conflictTerm === null ? 'entryMissing' : 'entryTerm';
    return [row('consistencyCheck', 'failed', place, logs, rejected), ...notReached('appendNew', 'followCommit')];
  }
  const accepted = handling.find('appendAccepted');
  if (!accepted) return [];
  const { matchIndex } = accepted.data;
  const truncated = handling.find('entriesTruncated');
  const appended = handling.find('entriesAppended');
  const committed = handling.find('commitAdvanced');
  const commit = () => {
    const { commitIndex } = handling.before;
    const { leaderCommit } = handling.rpc('AppendEntries');
    return { leaderCommit, matchIndex, from: commitIndex, to: committed?.data.to ?? commitIndex };
  };
  const added = { entries, matchIndex, appended: appended ? appended.data.last - appended.data.first + 1 : 0 };
  return [
    row('consistencyCheck', 'passed', 'consistencyCheck', logs, accepted),
    ...(truncated ? [row('truncate', 'done', 'truncate', truncated.data, truncated)] : []),
    appended ? row('appendNew', 'done', 'appendNew', added, appended) : row('appendNew', 'passed', 'nothingNew', added),
    row('followCommit', committed ? 'done' : 'passed', 'followCommit', commit, committed),
    ...(appended && handling.step.isOff('persistLog') ? [row('persistLog', 'off', 'persistLog', null)] : []),
  ];
}

function installSnapshotRows({ handling, message: { index: lastIncludedIndex } }: Received): Row[] {
  const indexes = () => ({ lastIncludedIndex, commitIndex: handling.before.commitIndex });
  const ignored = handling.find('messageIgnored');
  if (ignored) {
    return [
      row('snapshotIsNew', 'failed', 'snapshotIsNew', indexes, ignored),
      ...notReached('snapshotChunk', 'installSnapshot'),
    ];
  }
  const chunk = handling.find('snapshotReceived');
  const installed = handling.find('snapshotInstalled');
  const install = ({ data: { keptSuffix } }: EventOf<'snapshotInstalled'>, ...events: (EventView | undefined)[]) =>
    row('installSnapshot', 'done', 'installSnapshot', { lastIncludedIndex, keptSuffix }, ...events);
  return [
    row('snapshotIsNew', 'passed', 'snapshotIsNew', indexes),
    chunk
      ? row('snapshotChunk', 'done', 'storeChunk', { lastIncludedIndex, bytes: chunk.data.bytes }, chunk)
      : row('snapshotChunk', 'passed', 'receiveChunk', { lastIncludedIndex, bytes: null }),
    ...(installed ? [install(installed, installed, handling.find('commitAdvanced'))] : notReached('installSnapshot')),
  ];
}

function acknowledgementRows({ handling, message: { from: follower, index, success }, hasAdopted }: Received): Row[] {
  if (!success || hasAdopted || handling.find('messageIgnored')) return [];
  const known = handling.before.progress.find(({ server }) => server === follower)?.matchIndex ?? 0;
  if (index <= known) return [row('recordMatch', 'passed', 'recordMatch', { follower, matchIndex: known })];
  const recorded = row('recordMatch', 'done', 'recordMatch', { follower, matchIndex: index });
  // The core reports no event when too few voters store an entry.
  const hasCounted = handling.find('commitAdvanced') ?? handling.find('commitBlocked');
  const block = hasCounted ? null : handling.after.commitBlock;
  if (block?.type !== 'noQuorum' || index < block.index) return [recorded];
  return [
    recorded,
    commitMajorityRow(handling, 'failed', block.index),
    ...notReached('commitOwnTerm', 'advanceCommit'),
  ];
}
