// Stage 1: leader election. The servers elect a leader, and elect another when it fails.
// The section numbers (§) are those of the extended Raft paper.

/** @import { Context, Message, Role } from 'raft-playground/build' */
/** @import { AppendEntries, RequestVote, RequestVoteReply } from 'raft-playground/build' */

const MIN_ELECTION_MS = 150;
const MAX_ELECTION_MS = 300;
const HEARTBEAT_MS = 50;

export default class Raft {
  /** @param {Context} ctx */
  constructor(ctx) {
    this.ctx = ctx;
    this.currentTerm = 0;
    /** @type {number | null} */
    this.votedFor = null;
    /** @type {Role} */
    this.role = 'follower';
    /** @type {Set<number>} On a candidate: who voted for it. A set, because a reply can arrive twice. */
    this.votes = new Set();

    this.resetElectionTimer();
  }

  /** @param {string} name */
  onTimer(name) {
    if (name === 'election') this.startElection();
    if (name === 'heartbeat') this.sendHeartbeats();
  }

  /**
   * @param {number} from
   * @param {Message} message
   */
  onMessage(from, message) {
    // A higher term in any message, request or reply, ends this server's term (§5.1).
    if (message.term > this.currentTerm) this.enterTerm(message.term);

    if (message.type === 'RequestVote') this.onRequestVote(from, message);
    if (message.type === 'RequestVoteReply') this.onRequestVoteReply(from, message);
    if (message.type === 'AppendEntries') this.onAppendEntries(from, message);
  }

  // Elections (§5.2)

  resetElectionTimer() {
    // A new random timeout each time, so that a split vote is unlikely to repeat.
    this.ctx.setTimer('election', MIN_ELECTION_MS + this.ctx.random() * (MAX_ELECTION_MS - MIN_ELECTION_MS));
  }

  /** @param {number} term */
  enterTerm(term) {
    // Only a leader has no election timer. The others leave theirs running: otherwise a candidate
    // that cannot win would keep them from starting an election.
    if (this.role === 'leader') {
      this.ctx.clearTimer('heartbeat');
      this.resetElectionTimer();
    }
    this.role = 'follower';
    this.currentTerm = term;
    this.votedFor = null;
  }

  startElection() {
    this.role = 'candidate';
    this.currentTerm += 1;
    this.votedFor = this.ctx.id;
    this.votes = new Set([this.ctx.id]);
    this.resetElectionTimer();
    for (const peer of this.ctx.peers) {
      this.ctx.send(peer, { type: 'RequestVote', term: this.currentTerm, lastLogIndex: 0, lastLogTerm: 0 });
    }
    if (this.isMajority(this.votes.size)) this.becomeLeader(); // A single server is its own majority.
  }

  /**
   * @param {number} from
   * @param {RequestVote} request
   */
  onRequestVote(from, request) {
    const canVote = this.votedFor === null || this.votedFor === from;
    const voteGranted = request.term === this.currentTerm && canVote;
    if (voteGranted) {
      this.votedFor = from;
      this.resetElectionTimer();
    }
    this.ctx.send(from, { type: 'RequestVoteReply', term: this.currentTerm, voteGranted });
  }

  /**
   * @param {number} from
   * @param {RequestVoteReply} reply
   */
  onRequestVoteReply(from, reply) {
    // The reply may belong to an earlier election, or arrive after this one is decided.
    if (this.role !== 'candidate' || reply.term !== this.currentTerm) return;
    if (reply.voteGranted) this.votes.add(from);
    if (this.isMajority(this.votes.size)) this.becomeLeader();
  }

  /** @param {number} count a number of servers, which may include this one */
  isMajority(count) {
    return count > (this.ctx.peers.length + 1) / 2;
  }

  becomeLeader() {
    this.role = 'leader';
    this.ctx.clearTimer('election');
    this.sendHeartbeats();
  }

  // Heartbeats (§5.2)

  sendHeartbeats() {
    for (const peer of this.ctx.peers) {
      this.ctx.send(peer, {
        type: 'AppendEntries',
        term: this.currentTerm,
        prevLogIndex: 0,
        prevLogTerm: 0,
        entries: [],
        leaderCommit: 0,
      });
    }
    this.ctx.setTimer('heartbeat', HEARTBEAT_MS);
  }

  /**
   * @param {number} from
   * @param {AppendEntries} request
   */
  onAppendEntries(from, request) {
    // A leader of an earlier term is refused, and learns the current term from the reply.
    const success = request.term === this.currentTerm;
    if (success) this.followLeader();
    this.ctx.send(from, { type: 'AppendEntriesReply', term: this.currentTerm, success });
  }

  /** The leader of the current term is alive. A candidate has lost its election, and keeps its vote. */
  followLeader() {
    this.role = 'follower';
    this.resetElectionTimer();
  }
}
