// A correct node that shares no code with the worked solutions. Its state is private and its log is never changed in
// place. A handler only queues messages; they leave after one write at the end of the call. The leader pipelines, has a
// timer for each follower, and appends a no-op if it has uncommitted entries. Replies echo the request's position.

/** @import { Context, Entry, Message, SavedState, Snapshot } from '../types.js' */

class Log {
  /**
   * @param {Snapshot} base
   * @param {Entry[]} entries
   */
  constructor(base = { index: 0, term: 0, data: null }, entries = []) {
    this.base = base;
    this.entries = Object.freeze(entries);
    this.end = base.index + entries.length;
  }

  /** @param {number} index @returns {number | undefined} */
  term(index) {
    return index === this.base.index ? this.base.term : this.entries[index - this.base.index - 1]?.term;
  }

  /** @param {number} after @param {number} upTo */
  range(after, upTo = this.end) {
    return this.entries.slice(after - this.base.index, upTo - this.base.index);
  }

  /** @param {number} after @param {Entry[]} entries */
  replaced(after, entries) {
    return new Log(this.base, [...this.range(this.base.index, after), ...entries]);
  }

  /** @param {Snapshot} base */
  rebased(base) {
    return new Log(base, this.term(base.index) === base.term ? this.range(base.index) : []);
  }
}

class Server {
  #ctx;
  #log;
  #written;
  #applied = 0;
  /** @type {[number, Message][]} */
  #outbox = [];
  /** @type {Map<number, boolean> | null} Only on a candidate. */
  #ballots = null;
  /** @type {Map<number, { sent: number, stored: number }> | null} Only on a leader. */
  #followers = null;
  currentTerm = 0;
  /** @type {number | null} */
  votedFor = null;
  commitIndex = 0;

  /** @param {Context} ctx @param {SavedState | null} saved */
  constructor(ctx, saved) {
    this.#ctx = ctx;
    if (saved) ({ currentTerm: this.currentTerm, votedFor: this.votedFor } = saved);
    this.#log = new Log(saved?.snapshot, saved?.log);
    this.#written = this.#durable();
    this.#wait();
    this.#finish();
  }

  get role() {
    if (this.#followers) return 'leader';
    return this.#ballots ? 'candidate' : 'follower';
  }

  get log() {
    return this.#log.entries;
  }

  get snapshot() {
    return this.#log.base.index ? this.#log.base : undefined;
  }

  get #quorum() {
    return ((this.#ctx.peers.length + 1) >> 1) + 1;
  }

  /** @param {string} name */
  onTimer = (name) => {
    if (name === 'election') this.#campaign();
    else if (this.#followers) this.#feed(Number(name.slice('peer '.length)));
    this.#finish();
  };

  /** @param {unknown} command */
  onPropose(command) {
    if (!this.#followers) return;
    this.#append(command);
    this.#feedAll();
    this.#finish();
  }

  /** @param {number} index @param {unknown} data */
  onCompact(index, data) {
    if (index > this.#log.base.index) this.#log = this.#log.rebased({ index, term: this.#log.term(index), data });
    this.#finish();
  }

  /** @param {number} from @param {Message} m */
  onMessage(from, m) {
    if (m.term > this.currentTerm) {
      if (this.#followers) this.#wait();
      [this.currentTerm, this.votedFor, this.#ballots, this.#followers] = [m.term, null, null, null];
    }
    const isCurrent = m.term === this.currentTerm;
    switch (m.type) {
      case 'RequestVote': {
        const lead = m.lastLogTerm - this.#log.term(this.#log.end) || m.lastLogIndex - this.#log.end;
        const voteGranted = isCurrent && lead >= 0 && (this.votedFor ?? from) === from;
        if (voteGranted) {
          this.votedFor = from;
          this.#wait();
        }
        this.#post(from, 'RequestVoteReply', { voteGranted });
        break;
      }
      case 'RequestVoteReply':
        if (isCurrent && m.voteGranted) this.#count(from);
        break;
      case 'AppendEntries':
      case 'InstallSnapshot': {
        let outcome = { success: false };
        if (isCurrent) {
          this.#ballots = null;
          this.#wait();
          outcome = m.type === 'AppendEntries' ? this.#merge(m) : this.#install(m);
        }
        this.#post(from, `${m.type}Reply`, { ...outcome, requestTerm: m.term });
        break;
      }
      default:
        if (this.#followers && m.requestTerm === this.currentTerm) this.#track(from, m);
    }
    this.#finish();
  }

  #wait() {
    this.#ctx.setTimer('election', 150 + Math.floor(Math.random() * 151));
  }

  #campaign() {
    this.currentTerm++;
    this.votedFor = this.#ctx.id;
    this.#ballots = new Map();
    this.#wait();
    const position = { lastLogIndex: this.#log.end, lastLogTerm: this.#log.term(this.#log.end) };
    for (const peer of this.#ctx.peers.toReversed()) this.#post(peer, 'RequestVote', position);
    this.#count(this.#ctx.id);
  }

  /** @param {number} voter */
  #count(voter) {
    if (!this.#ballots || this.#ballots.set(voter, true).size < this.#quorum) return;
    this.#ballots = null;
    this.#followers = new Map(this.#ctx.peers.map((peer) => [peer, { sent: this.#log.end, stored: 0 }]));
    this.#ctx.clearTimer('election');
    if (this.#log.end > this.commitIndex) this.#append(null);
    this.#feedAll();
  }

  /** @param {unknown} command */
  #append(command) {
    this.#log = this.#log.replaced(this.#log.end, [{ command, term: this.currentTerm }]);
  }

  #feedAll() {
    for (const peer of this.#ctx.peers) this.#feed(peer);
  }

  /** @param {number} peer */
  #feed(peer) {
    const follower = this.#followers.get(peer);
    const { base, end } = this.#log;
    if (follower.sent < base.index) {
      this.#post(peer, 'InstallSnapshot', {
        lastIncludedIndex: base.index,
        lastIncludedTerm: base.term,
        data: base.data,
      });
      follower.sent = base.index;
    } else {
      this.#post(peer, 'AppendEntries', {
        prevLogIndex: follower.sent,
        prevLogTerm: this.#log.term(follower.sent),
        entries: this.#log.range(follower.sent),
        leaderCommit: this.commitIndex,
      });
      follower.sent = end;
    }
    this.#ctx.setTimer(`peer ${peer}`, 50);
  }

  /** @param {Message & { type: 'AppendEntries' }} request */
  #merge({ prevLogIndex, prevLogTerm, entries, leaderCommit }) {
    const differs = (index, term) => index > this.#log.base.index && this.#log.term(index) !== term;
    if (differs(prevLogIndex, prevLogTerm)) return { success: false, upTo: this.commitIndex };
    const known = entries.findIndex((entry, offset) => differs(prevLogIndex + 1 + offset, entry.term));
    if (known >= 0) this.#log = this.#log.replaced(prevLogIndex + known, entries.slice(known));
    const upTo = prevLogIndex + entries.length;
    if (leaderCommit > this.commitIndex && upTo > this.commitIndex) this.commitIndex = Math.min(leaderCommit, upTo);
    return { success: true, upTo };
  }

  /** @param {Message & { type: 'InstallSnapshot' }} request */
  #install({ lastIncludedIndex: index, lastIncludedTerm: term, data }) {
    if (index > this.commitIndex) this.#log = this.#log.rebased({ index, term, data });
    return { success: true, upTo: index };
  }

  /** @param {number} peer @param {{ success: boolean, upTo: number }} reply */
  #track(peer, { success, upTo }) {
    const follower = this.#followers.get(peer);
    if (success) follower.stored = Math.max(follower.stored, upTo);
    // After a refusal, the follower's timer sends everything after its commitIndex again.
    else follower.sent = Math.max(follower.stored, upTo);
  }

  /** @param {number} to @param {string} type @param {object} fields */
  #post(to, type, fields) {
    this.#outbox.push([to, { ...fields, term: this.currentTerm, type }]);
  }

  #durable() {
    return [this.currentTerm, this.votedFor, this.#log];
  }

  #finish() {
    const { currentTerm, votedFor, log, snapshot } = this;
    if (this.#durable().some((value, i) => value !== this.#written[i])) {
      this.#ctx.persist({ log, snapshot, votedFor, currentTerm });
      this.#written = this.#durable();
    }
    for (const [to, message] of this.#outbox.splice(0)) this.#ctx.send(to, message);

    if (this.#followers) {
      const stored = [this.#log.end, ...Array.from(this.#followers.values(), (follower) => follower.stored)];
      const median = stored.sort((a, b) => b - a)[this.#quorum - 1];
      if (median > this.commitIndex && this.#log.term(median) === currentTerm) this.commitIndex = median;
    }
    if (snapshot?.index > this.#applied) {
      this.#applied = this.commitIndex = snapshot.index;
      this.#ctx.restore(snapshot.index, snapshot.data);
    }
    for (const { command } of this.#log.range(this.#applied, this.commitIndex))
      this.#ctx.apply(++this.#applied, command);
  }
}

export { Server as default };
