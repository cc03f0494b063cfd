// Mistakes that students make, each as a small edit to the worked solution of its stage.

import type { Stage } from '../types.js';
import { type Edit, edited, solution } from './sources.js';

export interface Bug {
  id: string;
  stage: Stage;
  edits: Edit[];
  /** Part of the English message or hint that it must get. */
  says: string;
}

const bug = (stage: Stage, id: string, says: string, ...edits: Edit[]): Bug => ({ id, stage, edits, says });

export const BUGS: Bug[] = [
  bug(1, 'fixed-election-timeout', 'used the same timeout', ['resetElectionTimer', 'this.ctx.random()', '0.5']),
  bug(1, 'no-timer-for-a-second-election', 'a candidate without any timer', [
    'startElection',
    'this.resetElectionTimer();',
    '',
  ]),
  bug(1, 'no-vote-for-itself', 'did not vote for itself', [
    'startElection',
    'this.votedFor = this.ctx.id;',
    'this.votedFor = null;',
  ]),
  bug(1, 'votes-for-every-candidate', 'and then for S3 in the same term', ['onRequestVote', ' && canVote', '']),
  bug(1, 'vote-not-recorded', 'without recording it in votedFor', ['onRequestVote', 'this.votedFor = from;', '']),
  bug(1, 'vote-kept-in-a-new-term', 'had not voted in term 2, but did not grant', [
    'enterTerm',
    'this.votedFor = null;',
    '',
  ]),
  bug(1, 'vote-cleared-by-a-heartbeat', 'cleared votedFor in the same term', [
    'followLeader',
    'this.resetElectionTimer();',
    'this.resetElectionTimer(); this.votedFor = null;',
  ]),
  bug(1, 'votes-in-an-old-term', 'for the earlier term 1', [
    'onRequestVote',
    'request.term === this.currentTerm && ',
    '',
  ]),
  bug(1, 'duplicate-vote-counted', 'One vote arrived twice', [
    'onRequestVoteReply',
    'this.votes.add(from)',
    'this.votes.add(this.votes.size + 100)',
  ]),
  bug(1, 'old-vote-counted', 'was for term 1', ['onRequestVoteReply', ' || reply.term !== this.currentTerm', '']),
  bug(1, 'refusal-counted-as-a-vote', 'was a refusal', ['onRequestVoteReply', 'if (reply.voteGranted) ', '']),
  bug(1, 'votes-kept-from-the-last-election', '2 of 5 votes for that term', [
    'startElection',
    'this.votes = new Set([this.ctx.id]);',
    'this.votes.add(this.ctx.id);',
  ]),
  bug(1, 'elected-after-giving-up', 'It was not a candidate', [
    'onRequestVoteReply',
    "this.role !== 'candidate'",
    "this.role === 'leader'",
  ]),
  bug(1, 'half-is-a-majority', 'with 2 of 4 votes', ['isMajority', 'count >', 'count >=']),
  bug(1, 'waits-for-every-vote', 'has 3 votes of 4, but did not become leader', [
    'isMajority',
    '(this.ctx.peers.length + 1) / 2',
    'this.ctx.peers.length',
  ]),
  bug(1, 'term-of-a-reply-ignored', 'RequestVoteReply with term 2 from S2, but stayed', [
    'onMessage',
    'message.term > this.currentTerm',
    "message.term > this.currentTerm && !message.type.endsWith('Reply')",
  ]),
  bug(1, 'refused-vote-resets-the-timer', 'but restarted its election timer', [
    'onRequestVote',
    'if (voteGranted) {',
    'this.resetElectionTimer(); if (voteGranted) {',
  ]),
  bug(1, 'no-timer-after-stepping-down', 'a follower without any timer', [
    'enterTerm',
    'this.resetElectionTimer();',
    '',
  ]),
  bug(1, 'heartbeats-after-stepping-down', 'a follower, sent AppendEntries', [
    'enterTerm',
    "this.ctx.clearTimer('heartbeat');",
    '',
  ]),
  bug(1, 'leader-times-out', 'election timer of the leader S1 fired', [
    'becomeLeader',
    "this.ctx.clearTimer('election');",
    '',
  ]),
  bug(1, 'only-one-heartbeat', 'with no request from the leader S1 since', [
    'sendHeartbeats',
    "this.ctx.setTimer('heartbeat', HEARTBEAT_MS);",
    '',
  ]),
  bug(1, 'heartbeat-does-not-reset-the-timer', 'did not restart its election timer', [
    'followLeader',
    'this.resetElectionTimer();',
    '',
  ]),
  bug(1, 'candidate-ignores-the-leader', 'did not become a follower', ['followLeader', "this.role = 'follower';", '']),
  bug(
    1,
    'candidates-depose-every-leader',
    'did not become a follower',
    ['followLeader', "this.role = 'follower';", "if (this.role === 'candidate') return;"],
    [
      'enterTerm',
      "this.role = 'follower';",
      "if (this.role === 'leader') this.role = 'candidate'; this.votes.clear();",
    ],
  ),
  bug(
    1,
    'replies-with-the-term-that-it-had',
    'pairs a reply with its request',
    ['onMessage', '{', '{ this.termBefore = this.currentTerm;'],
    ['onRequestVote', "Reply', term: this.currentTerm", "Reply', term: this.termBefore"],
  ),
  bug(1, 'follows-an-old-leader', 'the leader of the earlier term', [
    'onAppendEntries',
    'request.term === this.currentTerm',
    'true',
  ]),

  bug(2, 'every-new-term-resets-the-timer', 'A higher term alone does not restart it', [
    'enterTerm',
    "this.role = 'follower';",
    "this.role = 'follower'; this.resetElectionTimer();",
  ]),
  bug(2, 'follower-accepts-commands', 'a follower, threw an exception in onPropose', [
    'onPropose',
    "if (this.role !== 'leader') return;",
    '',
  ]),
  bug(2, 'no-election-restriction', 'whose log is less up to date', [
    'onRequestVote',
    ' && this.isUpToDate(request)',
    '',
  ]),
  bug(2, 'longer-log-wins', 'Compare the terms of the last entries first', [
    'isUpToDate',
    'if (lastLogTerm !== ownLastTerm) return lastLogTerm > ownLastTerm;',
    '',
  ]),
  bug(2, 'later-term-and-longer-log-required', 'Only if they are equal, compare the indexes', [
    'isUpToDate',
    'return lastLogTerm > ownLastTerm;',
    'return lastLogTerm > ownLastTerm && lastLogIndex >= this.lastIndex();',
  ]),
  bug(2, 'current-term-sent-as-last-log-term', 'lastLogTerm 1 instead of', [
    'startElection',
    'this.termAt(this.lastIndex())',
    'this.currentTerm',
  ]),
  bug(2, 'heartbeat-skips-the-consistency-check', 'but it has no entry there', [
    'onAppendEntries',
    'if (!this.hasEntry(prev',
    'if (entries.length > 0 && !this.hasEntry(prev',
  ]),
  bug(2, 'prev-log-term-not-compared', 'but its entry there has term 2', [
    'onAppendEntries',
    '!this.hasEntry(prevLogIndex, prevLogTerm)',
    'prevLogIndex > this.lastIndex()',
  ]),
  bug(2, 'always-truncates', 'does not conflict with it', [
    'onAppendEntries',
    'let index = prevLogIndex;',
    'let index = prevLogIndex; this.truncateFrom(index + 1);',
  ]),
  bug(2, 'appends-duplicates', 'should have [1, 1, 1], but has [1, 1, 1, 1]', [
    'onAppendEntries',
    'if (this.hasEntry(index, entry.term)) continue;',
    'if (!this.hasEntry(index, entry.term))',
  ]),
  bug(
    2,
    'overwrites-without-truncating',
    'remove it and every later entry',
    ['onAppendEntries', 'this.truncateFrom(index);', ''],
    ['onAppendEntries', 'this.log.push(entry);', 'this.log[index - 1] = entry;'],
  ),
  bug(2, 'commits-past-the-request', 'commitIndex of S1 is 4 instead of 2', [
    'onAppendEntries',
    'Math.min(leaderCommit, matchIndex)',
    'Math.min(leaderCommit, this.lastIndex())',
  ]),
  bug(
    2,
    'commits-past-a-short-batch',
    'commitIndex of S1 is 4 instead of 2',
    ['onAppendEntries', 'Math.min(leaderCommit, matchIndex)', 'Math.min(leaderCommit, this.lastIndex())'],
    ['replicateTo', 'slice(prevLogIndex)', 'slice(prevLogIndex, prevLogIndex + 64)'],
  ),
  bug(2, 'commit-index-moves-back', 'lowered commitIndex', [
    'commitUpTo',
    'Math.max(this.commitIndex, index)',
    'index',
  ]),
  bug(2, 'acknowledges-its-whole-log', 'Neither may use the length of its own log', [
    'onAppendEntries',
    'success: true, matchIndex',
    'success: true, matchIndex: this.lastIndex()',
  ]),
  bug(2, 'match-index-from-the-leaders-log', 'after a reply to an earlier request', [
    'onAppendEntriesReply',
    'reply.matchIndex',
    'this.lastIndex()',
  ]),
  bug(2, 'old-acknowledgement-counted', 'Ignore a reply whose term is not currentTerm', [
    'onAppendEntriesReply',
    ' || reply.term !== this.currentTerm',
    '',
  ]),
  bug(2, 'match-index-kept-from-an-earlier-term', 'set every matchIndex to 0', [
    'becomeLeader',
    'this.matchIndex[peer] = 0;',
    'this.matchIndex[peer] ??= 0;',
  ]),
  bug(2, 'commits-an-old-term-by-counting', 'an entry of term 1 because a majority stores it', [
    'advanceCommitIndex',
    'if (this.termAt(index) !== this.currentTerm) return;',
    '',
  ]),
  bug(2, 'leader-does-not-count-itself', 'itself included, but never committed', [
    'advanceCommitIndex',
    'copies = 1 + ',
    'copies = ',
  ]),
  bug(2, 'commits-after-one-acknowledgement', 'A majority of 4 servers is 3', [
    'advanceCommitIndex',
    'this.isMajority(copies)',
    'copies >= 2',
  ]),
  bug(2, 'never-backs-up', 'lower its nextIndex', [
    'onAppendEntriesReply',
    'this.nextIndex[from] = reply.conflictIndex;',
    'return;',
  ]),
  bug(2, 'retries-without-backing-up', 'check how nextIndex changes', [
    'onAppendEntriesReply',
    'this.nextIndex[from] = reply.conflictIndex;',
    '',
  ]),
  bug(2, 'late-refusal-moves-next-index', 'an index outside the log', [
    'onAppendEntriesReply',
    ' && reply.conflictIndex < this.nextIndex[from]',
    '',
  ]),
  bug(2, 'entries-off-by-one', 'never reached the log of S2', [
    'replicateTo',
    'slice(prevLogIndex)',
    'slice(prevLogIndex + 1)',
  ]),
  bug(2, 'applies-only-one-entry', 'the next entry for its state machine is 2', [
    'commitUpTo',
    'this.lastApplied += 1;',
    'this.lastApplied = this.commitIndex;',
  ]),
  bug(2, 'applies-the-entry-not-its-command', 'but the command of its entry 1 is', ['commitUpTo', '.command', '']),
  bug(2, 'reads-past-the-end-of-the-log', 'threw an exception in onMessage(S3, AppendEntries)', [
    'hasEntry',
    'index <= this.lastIndex() && ',
    '',
  ]),
  bug(
    2,
    'mismatch-does-not-reset-the-timer',
    'did not restart its election timer',
    ['onAppendEntries', 'this.followLeader();', "this.role = 'follower';"],
    ['onAppendEntries', 'let index', 'this.resetElectionTimer(); let index'],
  ),

  bug(3, 'vote-not-saved', 'before it persisted its vote', ['onRequestVote', 'this.persist();', '']),
  bug(3, 'candidacy-not-saved', 'RequestVote in term 1 while its persisted currentTerm was 0', [
    'startElection',
    'this.persist();',
    '',
  ]),
  bug(3, 'new-term-not-saved', 'Reply in term 1 while its persisted currentTerm was 0', [
    'enterTerm',
    'this.persist();',
    '',
  ]),
  bug(
    3,
    'entries-saved-after-the-reply',
    'AppendEntriesReply before it persisted it',
    ['onAppendEntries', 'if (entries.length > 0) this.persist();', ''],
    ['onAppendEntries', 'success: true, matchIndex });', 'success: true, matchIndex }); this.persist();'],
  ),
  bug(
    3,
    'saved-only-when-the-log-grows',
    'AppendEntriesReply before it persisted it',
    ['onAppendEntries', 'let index', 'const oldLength = this.log.length; let index'],
    ['onAppendEntries', 'entries.length > 0', 'this.log.length > oldLength'],
  ),
  bug(3, 'leader-does-not-save-its-entry', 'persist an entry before it counts its own copy', [
    'onPropose',
    'this.persist();',
    '',
  ]),
  bug(3, 'vote-not-restored', 'started with votedFor null, but its disk has 2', [
    'constructor',
    'saved?.votedFor ?? null',
    'null',
  ]),
  bug(3, 'log-not-restored', 'started with log [], but its disk has', ['constructor', 'saved?.log ?? []', '[]']),
  bug(3, 'whole-log-committed-after-a-restart', 'The leader tells you how much of the log is committed', [
    'constructor',
    'this.resetElectionTimer();',
    'this.resetElectionTimer(); this.commitUpTo(this.lastIndex());',
  ]),
  bug(
    3,
    'last-applied-saved',
    'lastApplied starts at 0 again',
    ['persist', 'persist({ ', 'persist({ lastApplied: this.lastApplied, '],
    ['constructor', 'this.lastApplied = 0;', 'this.lastApplied = saved?.lastApplied ?? 0;'],
  ),

  bug(4, 'snapshot-has-the-current-term', 'the term 3, but entry 1 has term 1', [
    'onCompact',
    'this.termAt(index)',
    'this.currentTerm',
  ]),
  bug(4, 'compaction-discards-the-whole-log', 'its entry 2 is not the one that it had before', [
    'onCompact',
    'this.saveSnapshot({ index, term: this.termAt(index), data });',
    'this.snapshot = { index, term: this.termAt(index), data }; this.log = []; this.persist();',
  ]),
  bug(4, 'second-compaction-forgets-the-offset', 'counted with the old snapshot', [
    'saveSnapshot',
    'this.entriesAfter(snapshot.index)',
    'this.log.slice(snapshot.index)',
  ]),
  bug(4, 'snapshot-not-saved', 'Persist the snapshot and the shortened log', [
    'persist',
    'persist({ currentTerm, votedFor, log, snapshot })',
    'persist({ currentTerm, votedFor, log })',
  ]),
  bug(4, 'installed-snapshot-not-saved', 'InstallSnapshotReply before it persisted it', [
    'saveSnapshot',
    'this.persist();',
    '',
  ]),
  bug(4, 'snapshot-not-restored-after-a-restart', 'has not restored its snapshot', [
    'constructor',
    'if (this.snapshot.index > 0) ctx.restore(this.snapshot.index, this.snapshot.data);',
    '',
  ]),
  bug(4, 'installed-snapshot-not-restored', 'the state machine of S1 is at index 0', [
    'onInstallSnapshot',
    'this.ctx.restore(index, data);',
    '',
  ]),
  bug(4, 'last-applied-behind-the-snapshot', 'inside the snapshot', [
    'onInstallSnapshot',
    'this.lastApplied = index;',
    '',
  ]),
  bug(4, 'old-snapshot-installed', 'Ignore its contents if lastIncludedIndex', [
    'onInstallSnapshot',
    'index > this.commitIndex',
    'index > this.snapshot.index',
  ]),
  bug(4, 'snapshot-discards-a-matching-suffix', 'although its log matches that snapshot', [
    'onInstallSnapshot',
    'this.saveSnapshot(',
    'this.log = []; this.saveSnapshot(',
  ]),
  bug(4, 'snapshot-keeps-a-conflicting-suffix', 'although its log did not have that entry', [
    'saveSnapshot',
    'this.hasEntry(snapshot.index, snapshot.term) ? this.entriesAfter(snapshot.index) : []',
    'this.entriesAfter(snapshot.index)',
  ]),
  bug(4, 'snapshot-of-an-old-leader-installed', 'an InstallSnapshot of term 1 changed its log', [
    'onInstallSnapshot',
    'request.term < this.currentTerm',
    'false',
  ]),
  bug(4, 'snapshot-never-sent', 'send InstallSnapshot', ['replicateTo', 'this.sendSnapshot(peer);', '']),
  bug(4, 'snapshot-reply-ignored', 'move matchIndex and nextIndex past the snapshot', [
    'onInstallSnapshotReply',
    'this.recordMatch(from, reply.matchIndex);',
    '',
  ]),
  bug(4, 'snapshot-reply-credited-with-a-later-snapshot', 'may not be your latest', [
    'onInstallSnapshotReply',
    'reply.matchIndex',
    'this.snapshot.index',
  ]),
  bug(4, 'empty-log-votes-as-if-new', 'are those of the snapshot', [
    'isUpToDate',
    'this.termAt(this.lastIndex())',
    'this.log.at(-1)?.term ?? 0',
  ]),
  bug(4, 'reads-inside-the-snapshot', 'inside the snapshot', [
    'hasEntry',
    'if (index < this.snapshot.index) return true;',
    '',
  ]),
  bug(4, 'refuses-inside-the-snapshot', 'prevLogIndex can be inside your snapshot', [
    'hasEntry',
    'return true;',
    'return false;',
  ]),
  bug(4, 'commit-index-behind-the-snapshot', 'with an older one', [
    'onInstallSnapshot',
    'this.commitIndex = index;',
    '',
  ]),
  bug(4, 'late-refusal-backs-into-the-snapshot', 'Keep nextIndex above matchIndex', [
    'onAppendEntriesReply',
    '> this.matchIndex[from]',
    '> 0',
  ]),
  bug(4, 'follower-handles-a-snapshot-reply', 'unless you are the leader', [
    'onInstallSnapshotReply',
    "if (this.role !== 'leader' || reply.term !== this.currentTerm) return;",
    '',
  ]),
];

/** The bugs that get only a note, with the reason why each is safe. */
export const SAFE_BUGS: Record<string, string> = {
  'term-of-a-reply-ignored':
    'The next request of the new term deposes the server, and no reply of another term counts.',
  'candidate-ignores-the-leader':
    'The leader has the majority of that term, and its heartbeats still restart the timer.',
  'every-new-term-resets-the-timer': 'Timeouts are random, so a server that can win is the first in some later round.',
  'commits-past-the-request': 'Its leader sends whole suffixes, so every request reaches to its leaderCommit.',
  'commit-index-moves-back': 'lastApplied does not follow it down, so nothing is applied twice.',
  'mismatch-does-not-reset-the-timer': 'A repair takes a few round trips, and an election during one loses nothing.',
};

/** The source of the node with that bug. */
export function plantedBug(id: string): string {
  const found = BUGS.find((each) => each.id === id);
  if (!found) throw new Error(`There is no planted bug "${id}".`);
  return edited(solution(found.stage), found.edits);
}
