// Safe nodes that public implementations of Raft suggest, each with the notes that it must get.

import type { Stage } from '../types.js';
import { type Edit, edited, solution } from './sources.js';

export interface Departure {
  name: string;
  stage: Stage;
  /** The codes of its notes. */
  notes: string[];
  source: string;
  edits: Edit[];
}

const departure = (name: string, stage: Stage, notes: string[], ...edits: Edit[]): Departure => ({
  name,
  stage,
  notes,
  edits,
  source: edited(solution(stage), edits),
});

const timer = (name: string, body: string): Edit => ['onTimer', '{', `{ if (name === '${name}') { ${body} }`];

const COMMITS_TO_ITS_LAST: Edit = ['onAppendEntries', 'leaderCommit, matchIndex', 'leaderCommit, this.lastIndex()'];

export const DEPARTURES: Departure[] = [
  departure('starts in term 1', 4, [], ['constructor', 'currentTerm ?? 0', 'currentTerm ?? 1']),
  departure(
    'starts in term 1, which is also the term of its empty log',
    3,
    ['last-log-entry'],
    ['constructor', 'currentTerm ?? 0', 'currentTerm ?? 1'],
    ['termAt', '? 0', '? 1'],
  ),
  departure('ignores stale requests', 4, [], ['onMessage', '{', '{ if (message.term < this.currentTerm) return;']),
  departure(
    'sends its first heartbeat at the next round',
    2,
    [],
    ['becomeLeader', 'this.sendHeartbeats();', "this.ctx.setTimer('heartbeat', HEARTBEAT_MS);"],
  ),
  departure('has timeouts of 500 to 2,000 ms', 2, [], ['resetElectionTimer', 'MIN_ELECTION_MS +', '500 + 10 *']),
  departure(
    'applies entries from a loop of 200 ms',
    4,
    [],
    ['constructor', 'this.resetElectionTimer();', "this.resetElectionTimer(); ctx.setTimer('apply', 200);"],
    ['commitUpTo', 'while (', '} applyCommitted() { while ('],
    timer('apply', "this.applyCommitted(); this.ctx.setTimer('apply', 200);"),
  ),
  departure(
    'sends an empty snapshot, with null or no data, to a follower that has acknowledged nothing',
    4,
    [],
    [
      'becomeLeader',
      'this.sendHeartbeats();',
      'for (const peer of this.ctx.peers) if (!this.snapshot.index) this.sendSnapshot(peer); this.sendHeartbeats();',
    ],
    ['sendSnapshot', 'this.snapshot.data', 'this.snapshot.data ?? (peer % 2 ? null : undefined)'],
  ),
  departure(
    'disregards a candidate while it has a leader',
    4,
    [],
    ['followLeader', '{', '{ this.heardMs = this.ctx.now();'],
    [
      'onMessage',
      '{',
      "{ if (message.type === 'RequestVote' && (this.role === 'leader' || this.ctx.now() - this.heardMs < 150)) return;",
    ],
  ),
  departure(
    'restarts its timer on any higher term',
    2,
    ['refusalResetsTimer'],
    ['enterTerm', "this.role = 'follower';", "this.role = 'follower'; this.resetElectionTimer();"],
  ),
  departure('refuses a repeated RequestVote', 1, ['vote-once'], ['onRequestVote', ' || this.votedFor === from', '']),
  departure(
    'drops a vote reply unless it is a candidate',
    1,
    ['higherTermIgnored'],
    ['onMessage', '{', "{ if (message.type === 'RequestVoteReply' && this.role !== 'candidate') return;"],
  ),
  departure(
    'trusts leaderCommit, which its leader caps',
    2,
    ['follow-commit'],
    ['onAppendEntries', 'Math.min(leaderCommit, matchIndex)', 'leaderCommit'],
    ['replicateTo', 'slice(prevLogIndex)', 'slice(prevLogIndex, prevLogIndex + 2)'],
    ['replicateTo', 'leaderCommit: this.commitIndex', 'leaderCommit: Math.min(this.commitIndex, prevLogIndex + 2)'],
  ),
  departure('commits up to its own last index, and sends whole suffixes', 2, ['follow-commit'], COMMITS_TO_ITS_LAST),
  departure(
    'commits only entries of the current term as a follower',
    4,
    ['follow-commit'],
    [
      'onAppendEntries',
      'this.commitUpTo(',
      'const upTo = Math.min(leaderCommit, matchIndex); if (upTo > this.commitIndex && this.termAt(upTo) === this.currentTerm) this.commitUpTo(',
    ],
  ),
  departure(
    'lets a delayed message lower commitIndex',
    2,
    ['commitDecreased'],
    ['commitUpTo', 'Math.max(this.commitIndex, index)', 'index'],
  ),
  departure(
    'votes for itself later',
    3,
    ['start-election'],
    ['startElection', 'this.votedFor = this.ctx.id;', "this.votedFor = null; this.ctx.setTimer('own vote', 8);"],
    ['startElection', 'new Set([this.ctx.id])', 'new Set()'],
    timer(
      'own vote',
      `if (this.role !== 'candidate' || this.votedFor !== null) return;
      this.votedFor = this.ctx.id;
      this.persist();
      this.onRequestVoteReply(this.ctx.id, { term: this.currentTerm, voteGranted: true });`,
    ),
  ),
  departure(
    'does not restart its timer when it grants a vote',
    1,
    ['grant-vote'],
    ['onRequestVote', 'this.resetElectionTimer();', ''],
  ),
  departure(
    'stays a candidate after a heartbeat of its term',
    2,
    ['yield-to-leader'],
    ['followLeader', "this.role = 'follower';", ''],
  ),
  departure(
    'draws its timeout once at each start',
    1,
    ['random-timeout'],
    ['resetElectionTimer', 'this.ctx.random()', '(this.drawn ??= this.ctx.random())'],
  ),
  departure(
    'lets a stale leader restart its timer',
    2,
    ['stale-leader'],
    [
      'onAppendEntries',
      'this.refuseEntries(',
      "if (this.role !== 'leader') this.resetElectionTimer(); this.refuseEntries(",
    ],
  ),
  departure('does not answer heartbeats', 1, ['follow-leader'], ['onAppendEntries', 'this.ctx.send(', 'void (']),
  departure(
    'steps down as a leader without voting',
    2,
    ['higher-term'],
    [
      'onMessage',
      '{',
      "{ if (message.type === 'RequestVote' && this.role === 'leader' && message.term > this.currentTerm) return this.enterTerm(message.term);",
    ],
  ),
  departure(
    'only adopts the term of a new leader’s first request',
    4,
    ['newTermSkipped'],
    [
      'onMessage',
      '{',
      '{ if ((message.entries || message.data) && message.term > this.currentTerm) return this.enterTerm(message.term);',
    ],
  ),
  departure(
    'records the leader in votedFor',
    3,
    ['voteForLeader'],
    ['onAppendEntries', 'this.followLeader();', 'this.followLeader(); this.votedFor = from; this.persist();'],
  ),
  departure(
    'refuses a stale request in the term of that request',
    1,
    ['stale-vote-request'],
    ['onRequestVote', "'RequestVoteReply', term: this.currentTerm", "'RequestVoteReply', term: request.term"],
  ),
  departure(
    'sends and stores one entry at a time',
    4,
    ['singleEntries'],
    ['replicateTo', '(prevLogIndex),\n      leaderCommit', '(prevLogIndex).slice(0, 1),\n      leaderCommit'],
    ['onAppendEntries', '{', '{ request.entries.length = Math.min(1, request.entries.length);'],
  ),
  departure(
    'starts an election when it restarts',
    4,
    ['startsAsCandidate'],
    ['constructor', 'this.resetElectionTimer();', 'if (saved) this.startElection(); else this.resetElectionTimer();'],
  ),
  departure(
    'persists a new term only before a promise',
    3,
    ['termUnsaved'],
    ['enterTerm', 'this.persist();', ''],
    ['onAppendEntries', 'if (entries.length > 0) this.persist();', 'this.persist();'],
  ),
  departure(
    'understates its log to everyone',
    2,
    ['wrongLastLog'],
    [
      'startElection',
      'lastLogIndex: this.lastIndex()',
      'lastLogIndex: Math.max(0, this.lastIndex() - (this.currentTerm % 2))',
    ],
  ),
  departure(
    'compacts only a log of at least three entries',
    4,
    ['compactionSkipped'],
    ['onCompact', 'index <= this.snapshot.index', 'index < this.snapshot.index + 3'],
  ),
];
