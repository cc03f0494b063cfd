import { expect, test } from 'vitest';
import { grade } from './grade.js';
import { mutantsOf } from './testing/mutants.js';
import { solution } from './testing/sources.js';

/** The mutants that break no rule of Raft. */
const HARMLESS = [
  // Only a cluster of one server needs this code, and the tests have three to five.
  'onPropose: this.advanceCommitIndex(); → ;',
  'startElection: this.isMajority(this.votes.size) → false',
  'startElection: this.becomeLeader(); → ;',
  // Terms are counted from 1.
  'constructor: saved?.currentTerm ?? 0 → saved?.currentTerm ?? 1',
  // The same entries arrive later, or with more messages.
  'onPropose: this.replicateTo(peer); → ;',
  'becomeLeader: this.matchIndex[peer] = 0 → this.matchIndex[peer] = -1',
  'resetElectionTimer: MAX_ELECTION_MS - MIN_ELECTION_MS → MAX_ELECTION_MS + MIN_ELECTION_MS',
  'refuseEntries: this.lastIndex() + 1 → this.lastIndex() + 2',
  'refuseEntries: Math.min(prevLogIndex, this.lastIndex() + 1) → prevLogIndex',
  'onAppendEntriesReply: reply.conflictIndex < this.nextIndex[from] → reply.conflictIndex <= this.nextIndex[from]',
  'onAppendEntriesReply: this.replicateTo(from); → ;',
  'recordMatch: index <= this.matchIndex[peer] → false',
  'recordMatch: index <= this.matchIndex[peer] → index < this.matchIndex[peer]',
  'recordMatch: return; → ;',
  // A request of an earlier term gets no reply, as if the reply were lost.
  'onAppendEntries: this.refuseEntries(from, prevLogIndex); → ;',
  "onInstallSnapshot: this.ctx.send(from, { type: 'InstallSnapshotReply', term: this.currentTerm, matchIndex: 0 }); → ;",
  // Work is repeated: a write, a commit, or a restore of what the state machine already has.
  'constructor: this.snapshot.index > 0 → this.snapshot.index > -1',
  'constructor: this.snapshot.index > 0 → true',
  'constructor: this.snapshot.index > 0 → this.snapshot.index >= 0',
  'onAppendEntries: entries.length > 0 → entries.length > -1',
  'onAppendEntries: entries.length > 0 → true',
  'onAppendEntries: entries.length > 0 → entries.length >= 0',
  'advanceCommitIndex: index > this.commitIndex → index >= this.commitIndex',
  'onInstallSnapshot: index > this.commitIndex → index >= this.commitIndex',
  // A snapshot holds committed entries, so its acknowledgement stays true in later terms. What is left of the guard
  // still keeps a deposed leader from counting it.
  "onInstallSnapshotReply: this.role !== 'leader' || reply.term !== this.currentTerm → this.role !== 'leader' && reply.term !== this.currentTerm",
  "onInstallSnapshotReply: this.role !== 'leader' || reply.term !== this.currentTerm → this.role !== 'leader'",
  "onInstallSnapshotReply: this.role !== 'leader' || reply.term !== this.currentTerm → reply.term !== this.currentTerm",
  // No call can tell the difference.
  'constructor: this.votes = new Set(); → ;',
  "onMessage: message.type === 'RequestVoteReply' → true",
  "onMessage: message.type === 'AppendEntriesReply' → true",
  'isUpToDate: lastLogTerm > ownLastTerm → lastLogTerm >= ownLastTerm',
  'onCompact: index <= this.snapshot.index → false',
  'onCompact: index <= this.snapshot.index → index < this.snapshot.index',
  'onCompact: return; → ;',
  'onInstallSnapshot: matchIndex: 0 → matchIndex: -1',
  'hasEntry: index < this.snapshot.index → index <= this.snapshot.index',
];

/** The mutants that depart from the paper in a way that is safe. They fail only with `strict`. */
const NOTED = [
  // The term of index 0 is another, or terms rise faster.
  'constructor: term: 0 → term: 1',
  'startElection: this.currentTerm += 1 → this.currentTerm += 2',
  // An election comes earlier or later, or is lost.
  "enterTerm: this.role === 'leader' → true",
  'onRequestVote: this.votedFor === null || this.votedFor === from → this.votedFor === null',
  'onRequestVote: this.resetElectionTimer(); → ;',
  "followLeader: this.role = 'follower'; → ;",
  'onInstallSnapshot: this.followLeader(); → ;',
  // The leader sends whole suffixes, and lastApplied does not follow commitIndex down.
  'onAppendEntries: Math.min(leaderCommit, matchIndex) → leaderCommit',
  'commitUpTo: Math.max(this.commitIndex, index) → index',
];

test('only harmless mutants of the last solution pass', { tags: 'nightly' }, () => {
  const mutants = mutantsOf(solution(4));
  // docs/contributing/mutants.md has these numbers.
  expect([mutants.length, HARMLESS.length, NOTED.length]).toEqual([340, 36, 9]);
  const reports = mutants.map(({ name, source }) => ({ name, ...grade(source, { stage: 4, trials: 20 }) }));
  const passing = (hasNotes: boolean) =>
    reports.flatMap(({ name, passed, notes }) => (passed && notes.length > 0 === hasNotes ? name : [])).sort();
  expect(passing(false)).toEqual(HARMLESS.toSorted());
  expect(passing(true)).toEqual(NOTED.toSorted());
});
