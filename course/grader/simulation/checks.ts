// What Raft forbids, checked after every call. A safe departure from the paper is only noted. A correct node may add no-ops,
// batch, send only with heartbeats, back up one entry at a time, send entries before its own write, and commit an old entry
// that every server stores.

import { ProblemError } from '../problem-error.js';
import { type Code, problem, type Values } from '../problems.js';
import type { Blame, Call, Entry, Field, Message, Packet, Stage, Stored, Timer } from '../types.js';
import { acknowledgedTo } from './acknowledged.js';
import type { NodeHost } from './host.js';
import {
  dataAfter,
  EMPTY,
  entryAt,
  firstAdded,
  firstRemoved,
  holds,
  isFromLeader,
  isSame,
  isSameEntry,
  termAt,
} from './log.js';
import { quote } from './validate.js';
import type { World } from './world.js';

type Of<T extends Message['type']> = Extract<Message, { type: T }>;

/** The position of the effect to blame, the field, or an entry of the log. */
type At = number | Field | Partial<Blame>;

const blameOf = (at: At = {}): Partial<Blame> =>
  typeof at === 'object' ? at : typeof at === 'number' ? { effect: at } : { field: at };

function fail<C extends Code>(code: C, values: Values<C>, at?: At): never {
  throw new ProblemError(problem(code, values), [], blameOf(at));
}

const entryText = (entry: Entry | undefined): string => quote(entry && { term: entry.term, command: entry.command });

/** An entry of the log after the call, or one that the call has replaced by a matching snapshot. */
const entryIn = ({ before, after }: Call, index: number): Entry | undefined =>
  entryAt(after, index) ??
  (holds(before, after.snapshot.index, after.snapshot.term) ? entryAt(before, index) : undefined);

const hasEntries = ({ message }: Packet): boolean => message.type === 'AppendEntries' && message.entries?.length > 0;

/** Whether a reply promises nothing. */
const isRefusal = (reply: Message, request: Message | undefined): boolean =>
  reply.type === 'RequestVoteReply'
    ? !reply.voteGranted
    : ('success' in reply && reply.success === false) || (request !== undefined && request.term < reply.term);

export class Checker {
  /** Set once a test has injected a message or a disk. The checks that compare servers are then off. */
  hasInjectedState = false;
  readonly proposed = new Set<unknown>();

  readonly #world: World;
  readonly #stage: Stage;
  readonly #hosts: readonly NodeHost[];
  readonly #majority: number;
  /** The leader of each term. */
  readonly #leaders = new Map<number, number>();
  /** By `term:server`: the vote that the server has sent or counted for itself, and the votes that it has received. */
  readonly #votes = new Map<string, number>();
  readonly #voters = new Map<string, Set<number>>();
  readonly #repeatedVotes = new Set<string>();
  /** By server: the call that brought its last RequestVoteReply. A node may count the votes in a later one. */
  readonly #lastVotes = new Map<number, Call>();
  /** By `index:term`: every entry that a leader has created, and the term of the one before it. */
  readonly #created = new Map<string, { entry: Entry; previous: number | undefined; server: number }>();
  /** By index: the entry, who first committed it in which term, and the state machine's data after it. */
  readonly #committed = [{ entry: { term: 0, command: null } as Entry, server: 0, inTerm: 0, data: '' as unknown }];
  /** By server: the index up to which its log is known to agree with `#committed`. */
  readonly #agreed: number[] = [];

  constructor(world: World) {
    this.#world = world;
    this.#stage = world.stage;
    this.#hosts = world.hosts;
    this.#majority = Math.floor(world.servers / 2) + 1;
  }

  #note<C extends Code>(code: C, values: Values<C>, at?: At): void {
    if (this.#world.notes.has(code)) return;
    this.#world.note(problem(code, values, 'note'), { call: this.#world.calls.length - 1, ...blameOf(at) });
  }

  /**
   * Also carries out the call's effects on the disk and the state machine, since each effect is checked against those before
   * it. `election` is the election timer before the call.
   */
  check(call: Call, isCutShort: boolean, election: Timer | undefined): void {
    const host = this.#hosts[call.server - 1] as NodeHost;
    if (call.handler === 'constructor') this.#checkStart(call);
    this.#checkTermAndVote(call);
    this.#checkLeader(call);
    if (call.after.log !== call.before.log || call.after.snapshot !== call.before.snapshot) this.#checkLog(call);
    this.#checkCommitIndex(call);
    call.effects.forEach((effect, at) => {
      if (effect.type === 'send') this.#checkSend(call, host, effect.packet, at);
      else if (effect.type === 'persist') this.#persist(call, host, effect.saved, at);
      else if (effect.type === 'apply') this.#apply(call, host, effect.index, effect.command, at);
      else if (effect.type === 'restore') this.#restore(host, effect.index, effect.data, at);
    });
    this.#checkTermAdopted(call);
    this.#noteChangedVote(call);
    // What the node believed after the crash point was never seen by anyone.
    if (isCutShort) return;
    this.#commit(call, call.after.commitIndex);
    this.#checkStillStored(call);
    this.#checkTimer(call, host, election);
  }

  #checkStart({ server, before: saved, after }: Call): void {
    this.#agreed[server] = 0;
    const lost = (field: Field, was: unknown) =>
      fail('notRestored', {
        server,
        field,
        saved: quote(was),
        value: quote(after[field]),
        shorter: after.lastIndex < saved.lastIndex,
      });
    if (after.currentTerm < saved.currentTerm) lost('currentTerm', saved.currentTerm);
    if (after.currentTerm === saved.currentTerm && saved.votedFor !== null && after.votedFor !== saved.votedFor)
      lost('votedFor', saved.votedFor);
    if (!isSame(after.snapshot, saved.snapshot)) lost('snapshot', saved.snapshot);
    if (!isSame(after.log, saved.log)) lost('log', saved.log);
    if (after.role === 'leader') fail('startsAsLeader', { server });
    if (after.role === 'candidate') this.#note('startsAsCandidate', { server });
  }

  #checkTermAndVote(call: Call): void {
    const { server, packet, before, after } = call;
    const term = after.currentTerm;
    if (term < before.currentTerm) fail('termDecreased', { server, from: before.currentTerm, to: term }, 'currentTerm');
    if (!packet) return;
    const { message, from } = packet;
    if (message.term > before.currentTerm && message.term === term && after.role !== 'follower') {
      const values = { server, from, type: message.type, term, role: after.role };
      if (after.role === 'leader') fail('noStepDown', values, 'currentTerm');
      this.#note('noStepDown', values, 'currentTerm');
    }
    if (message.type === 'RequestVoteReply') this.#lastVotes.set(server, call);
    if (message.type === 'RequestVoteReply' && message.voteGranted) {
      const key = `${message.term}:${server}`;
      if (this.#voters.get(key)?.has(from)) this.#repeatedVotes.add(key);
      this.#voters.set(key, (this.#voters.get(key) ?? new Set<number>()).add(from));
    }
  }

  #checkTermAdopted({ server, packet, before, after, sent }: Call): void {
    const { currentTerm } = after;
    // A server that has just heard from a leader may disregard a RequestVote (dissertation §4.2.3).
    if (!packet || packet.message.term <= currentTerm || packet.message.type === 'RequestVote') return;
    const {
      from,
      message: { type, term },
    } = packet;
    const success = sent.find(
      ({ to, message }) => to === from && message.type === `${type}Reply` && 'success' in message && message.success,
    );
    const stored = (['snapshot', 'log'] as const).find((field) => after[field] !== before[field]);
    const accepted = !type.endsWith('Reply') && Boolean(success ?? stored);
    const values = { server, from, type, term, currentTerm, role: before.role, accepted };
    if (accepted) fail('higherTermIgnored', values, success?.origin ?? stored);
    this.#note('higherTermIgnored', values);
  }

  /** The field alone harms nobody. `#checkGrant` fails a second vote, and `#checkLeader` an own vote that was given away. */
  #noteChangedVote(call: Call): void {
    const { server, packet, before, after } = call;
    const term = after.currentTerm;
    if (term !== before.currentTerm || before.votedFor === null || after.votedFor === before.votedFor) return;
    const values = { server, term, first: before.votedFor, second: after.votedFor };
    if (isFromLeader(call) && after.votedFor === packet?.from) this.#note('voteForLeader', values, 'votedFor');
    else this.#note('voteChanged', { ...values, sent: false }, 'votedFor');
  }

  #checkLeader(call: Call): void {
    const { server, before, after } = call;
    const term = after.currentTerm;
    if (after.role !== 'leader' || (before.role === 'leader' && before.currentTerm === term)) return;
    const voters = [...(this.#voters.get(`${term}:${server}`) ?? [])];
    // Its own vote need not be in a message. It is cast by now, if the majority depends on it.
    const votedFor = this.#votes.get(`${term}:${server}`) ?? server;
    if (voters.length < this.#majority && votedFor === server) {
      voters.push(server);
      this.#votes.set(`${term}:${server}`, server);
    }
    if (voters.length < this.#majority) {
      const values = { server, term, votes: voters.length, needed: this.#majority, servers: this.#hosts.length };
      const { packet, before: asked } = (call.timer !== null && this.#lastVotes.get(server)) || call;
      const reply = packet?.message.type === 'RequestVoteReply' ? packet.message : undefined;
      const isRepeat = this.#repeatedVotes.has(`${term}:${server}`);
      let last: Values<'noMajority'>['last'] = null;
      if (reply && asked.role !== 'candidate') last = 'unasked';
      else if (reply && reply.term !== term) last = 'stale';
      else if (reply && !reply.voteGranted) last = 'refused';
      else if (reply && isRepeat) last = 'repeated';
      fail('noMajority', { ...values, votedFor, last, from: packet?.from ?? 0, replyTerm: reply?.term ?? 0 }, 'role');
    }
    const other = this.#leaders.get(term);
    if (other === server) fail('electedTwice', { server, term }, 'role');
    this.#leaders.set(term, server);
    if (this.hasInjectedState) return;
    if (other !== undefined) fail('twoLeaders', { server, other, term }, 'role');
    this.#committed.forEach(({ entry, inTerm }, index) => {
      if (inTerm < term && !holds(after, index, entry.term))
        fail('leaderIncomplete', { server, term, index, entryTerm: entry.term }, 'role');
    });
  }

  #checkLog(call: Call): void {
    const { server, before, after } = call;
    if (after.snapshot !== before.snapshot) this.#checkSnapshot(call);
    const removed = firstRemoved(before, after);
    if (removed !== undefined) this.#checkRemoval(call, removed);
    const isLeader = after.role === 'leader';
    for (let index = firstAdded(before, after); index <= after.lastIndex; index++) {
      const entry = entryAt(after, index) as Entry;
      const previous = termAt(after, index - 1);
      const { term } = entry;
      const known = this.#created.get(`${index}:${term}`);
      const at: At = { field: 'log', index };
      if (isLeader) {
        if (term !== after.currentTerm) fail('entryTerm', { server, index, term, currentTerm: after.currentTerm }, at);
        if (entry.command !== null && !this.proposed.has(entry.command))
          fail('unknownCommand', { server, index, command: quote(entry.command) }, at);
        this.#created.set(`${index}:${term}`, { entry, previous, server });
      } else if (!call.packet) fail('followerAppends', { server, index, role: after.role, handler: call.handler }, at);
      else if (this.hasInjectedState) continue;
      else if (!known || !isSameEntry(known.entry, entry))
        fail('misplacedEntry', { server, index, term, entry: entryText(entry) }, at);
      else if (known.previous !== previous) {
        const message = call.packet?.message;
        const values = {
          server,
          other: known.server,
          index,
          term,
          previous: previous ?? 0,
          wanted: known.previous ?? 0,
          matched: message?.type === 'AppendEntries' && holds(before, message.prevLogIndex, message.prevLogTerm),
        };
        fail('logMatching', values, at);
      }
    }
  }

  #checkRemoval({ server, handler, packet, before, after, sent }: Call, index: number): void {
    const at: At = { field: 'log', index, isRemoved: true };
    const message = packet && packet.message.term >= before.currentTerm ? packet.message : undefined;
    if (before.role === 'leader' && before.currentTerm === after.currentTerm && handler !== 'onCompact')
      fail('leaderRemoves', { server, index, term: after.currentTerm, sentEntries: sent.some(hasEntries) }, at);
    if (message?.type === 'AppendEntries') {
      // The entry at prevLogIndex can conflict too, and a follower may remove it when it rejects the request.
      const terms = [message.prevLogTerm, ...message.entries.map(({ term }) => term)];
      const conflict = terms.findIndex((term, i) => (entryAt(before, message.prevLogIndex + i)?.term ?? term) !== term);
      if (conflict < 0 || index < message.prevLogIndex + conflict)
        fail('truncatedWithoutConflict', { server, index, from: packet?.from ?? 0, last: before.lastIndex }, at);
    } else if (message?.type === 'InstallSnapshot') {
      if (holds(before, message.lastIncludedIndex, message.lastIncludedTerm))
        fail('suffixDiscarded', { server, index, snapshot: message.lastIncludedIndex }, at);
    } else if (handler === 'onCompact') fail('badCompaction', { server, index, snapshot: after.snapshot.index }, at);
    else fail('entryRemoved', { server, index, cause: packet?.message.type ?? handler }, at);
  }

  #checkSnapshot({ server, handler, before, after }: Call): void {
    const { index, term, data } = after.snapshot;
    if (index < before.snapshot.index)
      fail('snapshotBack', { server, from: before.snapshot.index, to: index }, 'snapshot');
    const wanted = handler === 'onCompact' ? (termAt(before, index) ?? term) : term;
    if (term !== wanted) fail('snapshotTerm', { server, index, term, wanted }, 'snapshot');
    this.#checkSnapshotContents(server, index, term, data, 'snapshot');
    if (handler === 'onCompact' && after.lastIndex > before.lastIndex)
      fail('badCompaction', { server, index: index + 1, snapshot: index }, 'log');
    if (after.log.length > 0 && !holds(before, index, term))
      fail('conflictKept', { server, index, term, kept: after.log.length }, 'log');
  }

  #checkSnapshotContents(server: number, index: number, term: number | null, data: unknown, at: number | Field): void {
    // An empty snapshot holds nothing, whatever stands for that.
    if (this.hasInjectedState || index === 0) return;
    const known = this.#committed[index];
    if (!known) fail('snapshotUncommitted', { server, index, committed: this.#committed.length - 1 }, at);
    if (term !== null && term !== known.entry.term)
      fail('snapshotTerm', { server, index, term, wanted: known.entry.term }, at);
    if (!isSame(data, known.data))
      fail('snapshotData', { server, index, data: quote(data), wanted: quote(known.data) }, at);
  }

  #checkCommitIndex({ server, packet, before, after }: Call): void {
    const from = before.commitIndex;
    const to = after.commitIndex;
    if (to > after.lastIndex)
      fail(
        'commitPastLog',
        { server, index: to, last: after.lastIndex, role: after.role },
        to === from ? 'log' : 'commitIndex',
      );
    if (to >= from) return;
    // Figure 2's own formula lowers commitIndex when a request ends before it, which is harmless.
    const message = packet?.message;
    if (message?.type === 'AppendEntries' && message.leaderCommit > from)
      if (to === message.prevLogIndex + message.entries.length) return;
    this.#note('commitDecreased', { server, from, to, bySnapshot: message?.type === 'InstallSnapshot' }, 'commitIndex');
  }

  /** The servers that would have an entry after a crash. */
  #holders(index: number, term: number | undefined): number[] {
    const stored = (host: NodeHost) => (this.#stage < 3 ? host.state : (host.saved ?? EMPTY));
    return this.#hosts.filter((host) => holds(stored(host), index, term)).map(({ id }) => id);
  }

  /** The server treats its log up to `upTo` as committed. */
  #commit(call: Call, upTo: number): void {
    if (this.hasInjectedState) return;
    const { server, after } = call;
    const committed = this.#committed;
    for (let index = (this.#agreed[server] ?? 0) + 1; index <= upTo; index++) {
      const entry = entryIn(call, index);
      const known = committed[index];
      if (entry && known && !isSameEntry(entry, known.entry)) {
        const values = {
          server,
          other: known.server,
          index,
          term: entry.term,
          wanted: known.entry.term,
          role: after.role,
        };
        fail('committedDiffer', values, 'commitIndex');
      }
      if (entry && !known) {
        this.#checkCommittable(server, index, entry.term);
        const data = dataAfter(committed.at(-1)?.data, entry.command);
        committed.push({ entry, server, inTerm: after.currentTerm, data });
      }
      this.#agreed[server] = index;
    }
  }

  #checkCommittable(server: number, index: number, term: number): void {
    const { state } = this.#hosts[server - 1] as NodeHost;
    const { currentTerm } = state;
    const holders = this.#holders(index, term);
    const needed = this.#majority;
    const servers = this.#hosts.length;
    const ownIndex = state.snapshot.index + 1 + state.log.findIndex((entry) => entry.term === currentTerm);
    const isCovered =
      term === currentTerm || (ownIndex > index && this.#holders(ownIndex, currentTerm).length >= needed);
    if (holders.length === servers || (holders.length >= needed && isCovered)) return;
    if (state.role !== 'leader') fail('commitUnverified', { server, index, term }, 'commitIndex');
    if (holders.length >= needed) fail('commitOldTerm', { server, index, term, currentTerm }, 'commitIndex');
    const inMemory = this.#hosts.filter((host) => holds(host.state, index, term)).length;
    const values = { server, index, holders, needed, servers };
    if (inMemory >= needed) fail('commitUnsaved', values, 'commitIndex');
    const acknowledged = acknowledgedTo(server, currentTerm, servers, this.#world.calls);
    fail('commitMinority', { ...values, commitIndex: state.commitIndex, acknowledged }, 'commitIndex');
  }

  #checkStillStored({ server, before, after, effects }: Call): void {
    if (this.hasInjectedState || (before.log === after.log && !effects.some(({ type }) => type === 'persist'))) return;
    const index = this.#committed.length - 1;
    const term = this.#committed[index]?.entry.term ?? 0;
    const holders = this.#holders(index, term);
    if (holders.length >= this.#majority) return;
    const byPersist = holds(after, index, term);
    const at: At = byPersist
      ? effects.findLastIndex(({ type }) => type === 'persist')
      : { field: 'log', index, isRemoved: true };
    fail('committedLost', { server, index, term, holders, byPersist }, at);
  }

  #checkSend(call: Call, host: NodeHost, { to, message }: Packet, at: number): void {
    const { server, after } = call;
    const { type, term } = message;
    if (term > after.currentTerm) fail('messageTerm', { server, to, type, term, currentTerm: after.currentTerm }, at);
    const request = call.packet?.from === to ? call.packet.message : undefined;
    if (type === 'RequestVote') this.#checkRequestVote(call, message, at);
    else if (type === 'RequestVoteReply' && message.voteGranted) this.#checkGrant(call, to, term, request, at);
    else if (type === 'AppendEntries' || type === 'InstallSnapshot') {
      if (this.#leaders.get(term) !== server) fail('notLeader', { server, type, term, role: after.role }, at);
      if (type === 'InstallSnapshot')
        this.#checkSnapshotContents(server, message.lastIncludedIndex, message.lastIncludedTerm, message.data, at);
      else if (this.#stage >= 2 && term === after.currentTerm) this.#checkAppendEntries(call, to, message, at);
    }
    if (type === 'AppendEntriesReply' && message.success && request?.type === 'AppendEntries' && request.term < term)
      fail('staleAccepted', { server, from: to, term: request.term, currentTerm: after.currentTerm }, at);
    const acknowledged = this.#stage >= 2 && request ? this.#acknowledged(call, request, message, at) : undefined;
    if (this.#stage < 3) return;
    const saved = host.saved ?? EMPTY;
    const isReply = type.endsWith('Reply');
    const ownVote = !isReply && term === after.currentTerm && after.votedFor === server ? server : null;
    const vote = type === 'RequestVoteReply' && message.voteGranted ? to : ownVote;
    if (saved.currentTerm < term) {
      const values = { server, to, type, term, saved: saved.currentTerm };
      if (isReply && isRefusal(message, request)) this.#note('termUnsaved', values, at);
      else fail('termUnsaved', values, at);
    }
    if (vote !== null && saved.currentTerm === term && saved.votedFor !== vote)
      fail('voteUnsaved', { server, to, type, term, vote, saved: saved.votedFor }, at);
    if (acknowledged && holds(after, ...acknowledged) && !holds(saved, ...acknowledged))
      fail('logUnsaved', { server, to, type, term, index: acknowledged[0], last: saved.lastIndex }, at);
  }

  #vote(server: number, term: number, candidate: number, at: number): void {
    const first = this.#votes.get(`${term}:${server}`) ?? candidate;
    if (first !== candidate) fail('voteChanged', { server, term, first, second: candidate, sent: true }, at);
    this.#votes.set(`${term}:${server}`, candidate);
  }

  #checkRequestVote({ server, after }: Call, { term, lastLogIndex, lastLogTerm }: Of<'RequestVote'>, at: number): void {
    if (this.#stage < 2 || after.role !== 'candidate' || term !== after.currentTerm) return;
    const { lastIndex, lastTerm } = after;
    const lead = (lastIndex > 0 && lastLogTerm - lastTerm) || lastLogIndex - lastIndex;
    const values = { server, lastLogIndex, lastLogTerm, lastIndex, lastTerm };
    if (lead > 0) fail('wrongLastLog', values, at);
    if (lead < 0) this.#note('wrongLastLog', values, at);
  }

  #checkGrant(
    { server, before, after }: Call,
    candidate: number,
    term: number,
    request: Message | undefined,
    at: number,
  ): void {
    // A repeated vote is no new decision, and by then the candidate may have extended the voter's log.
    const isRepeated = before.currentTerm === term && before.votedFor === candidate;
    if (request?.type === 'RequestVote' && request.term < term)
      fail('staleVote', { server, candidate, term: request.term, currentTerm: after.currentTerm }, at);
    // Nobody else can win a term that has a leader.
    if (!isRepeated || this.#leaders.get(term) !== candidate) this.#vote(server, term, candidate, at);
    if (this.#stage < 2 || isRepeated || request?.type !== 'RequestVote') return;
    const { lastLogIndex, lastLogTerm } = request;
    const { lastIndex, lastTerm } = before;
    if (lastIndex > 0 && (lastLogTerm < lastTerm || (lastLogTerm === lastTerm && lastLogIndex < lastIndex)))
      fail(
        'electionRestriction',
        { server, candidate, lastLogIndex, lastLogTerm, lastIndex, lastTerm, snapshot: before.snapshot.index },
        at,
      );
  }

  #checkAppendEntries(call: Call, to: number, message: Of<'AppendEntries'>, at: number): void {
    const { server, after } = call;
    const { prevLogIndex, prevLogTerm, entries, leaderCommit } = message;
    if (prevLogIndex > after.lastIndex) fail('prevPastLog', { server, to, prevLogIndex, last: after.lastIndex }, at);
    const compacted = (index: number) =>
      entryIn(call, index) ?? (this.hasInjectedState ? undefined : this.#committed[index]?.entry);
    const wanted = termAt(after, prevLogIndex) ?? compacted(prevLogIndex)?.term ?? prevLogTerm;
    if (prevLogIndex > 0 && wanted !== prevLogTerm)
      fail('wrongPrevTerm', { server, to, prevLogIndex, prevLogTerm, wanted }, at);
    entries.forEach((entry, i) => {
      const index = prevLogIndex + 1 + i;
      const own = index > after.snapshot.index ? entryAt(after, index) : (compacted(index) ?? entry);
      if (!isSameEntry(own, entry))
        fail('wrongEntries', { server, to, prevLogIndex, index, entry: entryText(entry), wanted: entryText(own) }, at);
    });
    if (leaderCommit > after.commitIndex)
      fail('wrongLeaderCommit', { server, leaderCommit, commitIndex: after.commitIndex }, at);
    this.#commit(call, leaderCommit);
  }

  /** The index and term of the last entry that a reply tells the leader is stored. */
  #acknowledged({ server, before }: Call, request: Message, reply: Message, at: number): [number, number] | undefined {
    if (request.term !== reply.term) return undefined;
    if (request.type === 'InstallSnapshot' && reply.type === 'InstallSnapshotReply' && reply.success !== false)
      return [request.lastIncludedIndex, request.lastIncludedTerm];
    if (request.type !== 'AppendEntries' || reply.type !== 'AppendEntriesReply' || !reply.success) return undefined;
    const { prevLogIndex, prevLogTerm, entries } = request;
    if (prevLogIndex > before.snapshot.index && !holds(before, prevLogIndex, prevLogTerm))
      fail('acceptedMismatch', { server, prevLogIndex, prevLogTerm, found: termAt(before, prevLogIndex) ?? null }, at);
    return [prevLogIndex + entries.length, entries.at(-1)?.term ?? prevLogTerm];
  }

  #persist({ server, after }: Call, host: NodeHost, saved: Stored, at: number): void {
    const { index } = after.snapshot;
    if (saved.snapshot.index < index && saved.log.length > 0 && isSame(saved.log, after.log))
      fail('snapshotUnsaved', { server, index, saved: saved.snapshot.index }, at);
    host.saved = saved;
  }

  #apply(call: Call, host: NodeHost, index: number, command: unknown, at: number): void {
    const { server, before, after } = call;
    const { lastApplied, machine } = host;
    if (index !== lastApplied + 1) {
      const code = index > lastApplied && lastApplied < after.snapshot.index ? 'notRestoredFirst' : 'applyOrder';
      let next = lastApplied + 1;
      while (next < index && entryIn(call, next)?.command === null) next++;
      fail(code, { server, index, lastApplied, snapshot: after.snapshot.index, skipsNoOps: next === index }, at);
    }
    const commitIndex = Math.max(before.commitIndex, after.commitIndex);
    if (index > commitIndex) fail('applyUncommitted', { server, index, commitIndex }, at);
    const entry = entryIn(call, index);
    if (!entry || !isSame(entry.command, command))
      fail('applyOther', { server, index, command: quote(command), wanted: quote(entry?.command) }, at);
    this.#commit(call, index);
    machine[index] = dataAfter(machine[lastApplied], command);
    host.lastApplied = index;
  }

  #restore(host: NodeHost, index: number, data: unknown, at: number): void {
    const { id: server, lastApplied } = host;
    if (index < lastApplied) fail('restoreBack', { server, index, lastApplied }, at);
    this.#checkSnapshotContents(server, index, null, data, at);
    host.machine[index] = data;
    host.lastApplied = index;
  }

  #checkTimer(
    { server, handler, packet, before, after, effects, sent }: Call,
    host: NodeHost,
    was: Timer | undefined,
  ): void {
    if (after.role === 'leader') return;
    const { hasElectionTimer } = this.#world.timing;
    const timer = hasElectionTimer ? host.timers.get('election') : undefined;
    const at = () => effects.findLastIndex((effect) => 'name' in effect && effect.name === 'election');
    if (hasElectionTimer ? !timer : host.timers.size === 0) {
      const values = { server, role: after.role, handler, timers: [...host.timers.keys()] };
      fail('noElectionTimer', values, at() < 0 ? 'role' : at());
    }
    if (!timer || packet?.message.type !== 'RequestVote' || before.role !== 'follower') return;
    const isRefused = sent.some(({ message }) => message.type === 'RequestVoteReply' && !message.voteGranted);
    if (isRefused && was && Math.abs(timer.deadlineMs - was.deadlineMs) > 0.001)
      this.#note('refusalResetsTimer', { server, candidate: packet.from }, at());
  }
}
