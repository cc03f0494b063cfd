// Stage 4: snapshots. A server discards the applied start of its log, and sends a snapshot in its place.
// The section numbers (§) are those of the extended Raft paper.

/** @import { Command, Context, Entry, Message, Role, SavedState, Snapshot } from 'raft-playground/build' */
/** @import { AppendEntries, AppendEntriesReply, RequestVote, RequestVoteReply } from 'raft-playground/build' */
/** @import { InstallSnapshot, InstallSnapshotReply } from 'raft-playground/build' */

const MIN_ELECTION_MS = 150;
const MAX_ELECTION_MS = 300;
const HEARTBEAT_MS = 50;

export default class Raft {
  /**
   * @param {Context} ctx
   * @param {SavedState | null} saved the last value given to ctx.persist
   */
  constructor(ctx, saved) {
    this.ctx = ctx;

    // Persistent state.
    this.currentTerm = saved?.currentTerm ?? 0;
    /** @type {number | null} */
    this.votedFor = saved?.votedFor ?? null;
    /** @type {Entry[]} The entries after the snapshot, so entry i is log[i - snapshot.index - 1]. */
    this.log = saved?.log ?? [];
    /** @type {Snapshot} */
    this.snapshot = saved?.snapshot ?? { index: 0, term: 0, data: null };

    // Volatile state. The state machine is empty after a restart, and starts again from the snapshot.
    /** @type {Role} */
    this.role = 'follower';
    this.commitIndex = this.snapshot.index;
    this.lastApplied = this.snapshot.index;
    /** @type {Set<number>} On a candidate: who voted for it. A set, because a reply can arrive twice. */
    this.votes = new Set();
    /** @type {Record<number, number>} On a leader: the next entry to send to each follower. */
    this.nextIndex = {};
    /** @type {Record<number, number>} On a leader: the last entry that each follower is known to store. */
    this.matchIndex = {};

    if (this.snapshot.index > 0) ctx.restore(this.snapshot.index, this.snapshot.data);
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
    if (message.type === 'AppendEntriesReply') this.onAppendEntriesReply(from, message);
    if (message.type === 'InstallSnapshot') this.onInstallSnapshot(from, message);
    if (message.type === 'InstallSnapshotReply') this.onInstallSnapshotReply(from, message);
  }

  /** @param {Command} command */
  onPropose(command) {
    if (this.role !== 'leader') return;
    this.log.push({ term: this.currentTerm, command });
    this.persist();
    for (const peer of this.ctx.peers) this.replicateTo(peer);
    this.advanceCommitIndex(); // A single server is its own majority.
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
    this.persist();
  }

  startElection() {
    this.role = 'candidate';
    this.currentTerm += 1;
    this.votedFor = this.ctx.id;
    this.persist();
    this.votes = new Set([this.ctx.id]);
    this.resetElectionTimer();
    for (const peer of this.ctx.peers) {
      this.ctx.send(peer, {
        type: 'RequestVote',
        term: this.currentTerm,
        lastLogIndex: this.lastIndex(),
        lastLogTerm: this.termAt(this.lastIndex()),
      });
    }
    if (this.isMajority(this.votes.size)) this.becomeLeader(); // A single server is its own majority.
  }

  /**
   * @param {number} from
   * @param {RequestVote} request
   */
  onRequestVote(from, request) {
    const canVote = this.votedFor === null || this.votedFor === from;
    const voteGranted = request.term === this.currentTerm && canVote && this.isUpToDate(request);
    if (voteGranted) {
      this.votedFor = from;
      this.persist();
      this.resetElectionTimer();
    }
    this.ctx.send(from, { type: 'RequestVoteReply', term: this.currentTerm, voteGranted });
  }

  /**
   * The election restriction (§5.4.1): the later last term wins, and with equal terms the longer log.
   * @param {RequestVote} request
   */
  isUpToDate({ lastLogIndex, lastLogTerm }) {
    const ownLastTerm = this.termAt(this.lastIndex());
    if (lastLogTerm !== ownLastTerm) return lastLogTerm > ownLastTerm;
    return lastLogIndex >= this.lastIndex();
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
    for (const peer of this.ctx.peers) {
      this.nextIndex[peer] = this.lastIndex() + 1;
      this.matchIndex[peer] = 0;
    }
    this.sendHeartbeats();
  }

  // Replication (§5.3)

  sendHeartbeats() {
    for (const peer of this.ctx.peers) this.replicateTo(peer);
    this.ctx.setTimer('heartbeat', HEARTBEAT_MS);
  }

  /**
   * Sends a follower everything that it has not acknowledged, so each heartbeat also repeats what was lost.
   * @param {number} peer
   */
  replicateTo(peer) {
    const prevLogIndex = this.nextIndex[peer] - 1;
    if (prevLogIndex < this.snapshot.index) {
      this.sendSnapshot(peer);
      return;
    }
    this.ctx.send(peer, {
      type: 'AppendEntries',
      term: this.currentTerm,
      prevLogIndex,
      prevLogTerm: this.termAt(prevLogIndex),
      entries: this.entriesAfter(prevLogIndex),
      leaderCommit: this.commitIndex,
    });
  }

  /**
   * @param {number} from
   * @param {AppendEntries} request
   */
  onAppendEntries(from, request) {
    const { prevLogIndex, prevLogTerm, entries, leaderCommit } = request;
    // A leader of an earlier term is refused, and learns the current term from the reply.
    if (request.term < this.currentTerm) {
      this.refuseEntries(from, prevLogIndex);
      return;
    }
    this.followLeader();
    if (!this.hasEntry(prevLogIndex, prevLogTerm)) {
      this.refuseEntries(from, prevLogIndex);
      return;
    }

    // Truncate only at a conflict: a delayed request must not remove entries that arrived after it was sent.
    let index = prevLogIndex;
    for (const entry of entries) {
      index += 1;
      if (this.hasEntry(index, entry.term)) continue;
      this.truncateFrom(index);
      this.log.push(entry);
    }
    if (entries.length > 0) this.persist();

    // The request says nothing about entries after its last one. They may be left over from another leader.
    const matchIndex = prevLogIndex + entries.length;
    this.commitUpTo(Math.min(leaderCommit, matchIndex));
    this.ctx.send(from, { type: 'AppendEntriesReply', term: this.currentTerm, success: true, matchIndex });
  }

  /** The leader of the current term is alive. A candidate has lost its election, and keeps its vote. */
  followLeader() {
    this.role = 'follower';
    this.resetElectionTimer();
  }

  /**
   * Refuses an AppendEntries, and tells the leader from which entry to try again.
   * @param {number} leader
   * @param {number} prevLogIndex
   */
  refuseEntries(leader, prevLogIndex) {
    const conflictIndex = Math.min(prevLogIndex, this.lastIndex() + 1);
    this.ctx.send(leader, { type: 'AppendEntriesReply', term: this.currentTerm, success: false, conflictIndex });
  }

  /**
   * @param {number} from
   * @param {AppendEntriesReply} reply
   */
  onAppendEntriesReply(from, reply) {
    if (this.role !== 'leader' || reply.term !== this.currentTerm) return;
    if (reply.success) {
      this.recordMatch(from, reply.matchIndex);
    } else if (reply.conflictIndex > this.matchIndex[from] && reply.conflictIndex < this.nextIndex[from]) {
      // Any other refusal is delayed or duplicated. Answering those too would multiply the messages.
      this.nextIndex[from] = reply.conflictIndex;
      this.replicateTo(from);
    }
  }

  /**
   * @param {number} peer
   * @param {number} index the follower's log matches the leader's up to here
   */
  recordMatch(peer, index) {
    if (index <= this.matchIndex[peer]) return; // Replies can arrive out of order.
    this.matchIndex[peer] = index;
    this.nextIndex[peer] = index + 1;
    this.advanceCommitIndex();
  }

  // Committing and applying (§5.3, §5.4.2)

  advanceCommitIndex() {
    for (let index = this.lastIndex(); index > this.commitIndex; index--) {
      // An entry of an earlier term can be overwritten even when a majority stores it (Figure 8).
      // It is committed together with a later entry of the current term.
      if (this.termAt(index) !== this.currentTerm) return;
      const copies = 1 + this.ctx.peers.filter((peer) => this.matchIndex[peer] >= index).length;
      if (this.isMajority(copies)) this.commitUpTo(index);
    }
  }

  /** @param {number} index */
  commitUpTo(index) {
    this.commitIndex = Math.max(this.commitIndex, index);
    while (this.lastApplied < this.commitIndex) {
      this.lastApplied += 1;
      this.ctx.apply(this.lastApplied, this.entryAt(this.lastApplied).command);
    }
  }

  // Snapshots (§7)

  /**
   * @param {number} index an applied index
   * @param {Snapshot['data']} data the state machine up to that index
   */
  onCompact(index, data) {
    if (index <= this.snapshot.index) return;
    this.saveSnapshot({ index, term: this.termAt(index), data });
  }

  /** @param {number} peer a follower whose next entry has been discarded */
  sendSnapshot(peer) {
    this.ctx.send(peer, {
      type: 'InstallSnapshot',
      term: this.currentTerm,
      lastIncludedIndex: this.snapshot.index,
      lastIncludedTerm: this.snapshot.term,
      data: this.snapshot.data,
    });
  }

  /**
   * @param {number} from
   * @param {InstallSnapshot} request
   */
  onInstallSnapshot(from, request) {
    const { lastIncludedIndex: index, lastIncludedTerm: term, data } = request;
    if (request.term < this.currentTerm) {
      this.ctx.send(from, { type: 'InstallSnapshotReply', term: this.currentTerm, matchIndex: 0 });
      return;
    }
    this.followLeader();
    // A delayed snapshot would move the state machine back.
    if (index > this.commitIndex) {
      this.saveSnapshot({ index, term, data });
      this.commitIndex = index;
      this.lastApplied = index;
      this.ctx.restore(index, data);
    }
    this.ctx.send(from, { type: 'InstallSnapshotReply', term: this.currentTerm, matchIndex: index });
  }

  /**
   * @param {number} from
   * @param {InstallSnapshotReply} reply
   */
  onInstallSnapshotReply(from, reply) {
    if (this.role !== 'leader' || reply.term !== this.currentTerm) return;
    this.recordMatch(from, reply.matchIndex);
  }

  /** @param {Snapshot} snapshot a later one than this server has */
  saveSnapshot(snapshot) {
    // Entries that follow a matching entry stay: the leader may already have counted them.
    this.log = this.hasEntry(snapshot.index, snapshot.term) ? this.entriesAfter(snapshot.index) : [];
    this.snapshot = snapshot;
    this.persist();
  }

  // Persistence (Figure 2)

  /** Saves everything in one call, so that a crash cannot separate the parts. */
  persist() {
    const { currentTerm, votedFor, log, snapshot } = this;
    this.ctx.persist({ currentTerm, votedFor, log, snapshot });
  }

  // The log, by Raft's indexes

  lastIndex() {
    return this.snapshot.index + this.log.length;
  }

  /** @param {number} index */
  entryAt(index) {
    return this.log[index - this.snapshot.index - 1];
  }

  /** @param {number} index an entry in the log, or the last one in the snapshot */
  termAt(index) {
    return index === this.snapshot.index ? this.snapshot.term : this.entryAt(index).term;
  }

  /**
   * @param {number} index
   * @param {number} term
   */
  hasEntry(index, term) {
    // Entries inside the snapshot are committed, so they match those of the current leader.
    if (index < this.snapshot.index) return true;
    return index <= this.lastIndex() && this.termAt(index) === term;
  }

  /** @param {number} index */
  entriesAfter(index) {
    return this.log.slice(index - this.snapshot.index);
  }

  /** @param {number} index the first entry to remove */
  truncateFrom(index) {
    this.log.length = index - this.snapshot.index - 1;
  }
}
