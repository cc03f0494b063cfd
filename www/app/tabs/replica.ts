// A RaftNode with a clock, a BroadcastChannel and storage, replicating a list of values.

import { type Message, type NodeStatus, RaftError, RaftNode, type Ready } from '../../src/node.js';
import { VOTERS } from './identity.js';
import type { NodeStorage } from './storage.js';

/** A command. Its id lets the state machine skip a copy that was proposed again after a leader change. */
export interface Value {
  id: string;
  text: string;
}

/** What a tab tells the others about its node. Only for display: Raft does not use it. */
export interface Report {
  status: NodeStatus;
  /** The last entries of the log. */
  tail: { index: number; term: number; label: string }[];
}

type Packet =
  | { kind: 'raft'; message: Message }
  | { kind: 'propose'; to: number; value: Value }
  | { kind: 'report'; report: Report };

/** One tick is 1 ms. A background tab's timers fire only once a second, so the election timeout is longer than that. */
const TIMING = { heartbeatInterval: 250, electionTimeoutMin: 1_500, electionTimeoutMax: 3_000 };
const TIMER_MS = 250;
/** A background tab reports at least once a second. */
const SILENT_MS = 2_500;
const COMPACT_AFTER_ENTRIES = 20;
const SHOWN_ENTRIES = 8;
const SHOWN_EVENTS = 40;
/** Events that every heartbeat causes. */
const ROUTINE = new Set(['electionTimeoutDrawn', 'appendAccepted']);

const decode = (bytes: Uint8Array) => JSON.parse(new TextDecoder().decode(bytes));

export class Replica {
  /** The state machine: the committed values, oldest first. */
  values: (Value & { index: number })[] = [];
  /** This tab's proposals that are not committed yet, by id, and the term in which each was last sent. */
  readonly pending = new Map<string, { value: Value; term: number | null }>();
  readonly reports = new Map<number, Report>();
  /** Newest first. */
  events: string[] = [];

  readonly #node: RaftNode;
  readonly #storage: NodeStorage;
  readonly #onChange: () => void;
  readonly #onFailure: (error: unknown) => void;
  readonly #channel: BroadcastChannel;
  readonly #timer = setInterval(() => this.#turn(() => this.#report(true)), TIMER_MS);
  readonly #startedAt = performance.now();
  /** When each node last reported. */
  readonly #reportedAt = new Map<number, number>();
  #clock = Math.floor(performance.now());
  /** The writes in progress, chained so that none is stored after one has failed. */
  #writing = Promise.resolve();
  #isStopped = false;

  private constructor(
    node: RaftNode,
    channel: string,
    storage: NodeStorage,
    onChange: () => void,
    onFailure: (error: unknown) => void,
  ) {
    this.#node = node;
    this.#storage = storage;
    this.#onChange = onChange;
    this.#onFailure = onFailure;
    this.#channel = new BroadcastChannel(channel);
    this.#channel.onmessage = ({ data }: MessageEvent<Packet>) => this.#turn(() => this.#receive(data));
  }

  static async start(
    id: number,
    channel: string,
    storage: NodeStorage,
    onChange: () => void,
    onFailure: (error: unknown) => void,
  ) {
    const node = await RaftNode.create({ id, voters: VOTERS, writes: storage.writes, ...TIMING });
    const replica = new Replica(node, channel, storage, onChange, onFailure);
    replica.#turn(() => {});
    return replica;
  }

  /** Sends a value to the leader, and again to each new leader until it is committed. */
  propose(text: string): void {
    const value = { id: crypto.randomUUID(), text };
    this.#turn(() => this.pending.set(value.id, { value, term: null }));
  }

  /** Whether the last report of a node still describes it. A tab that is paused or frozen keeps its id, but reports nothing. */
  isResponding(id: number): boolean {
    const status = this.reports.get(id)?.status;
    const isReplaced =
      status?.role === 'leader' &&
      [...this.reports.values()].some((other) => other.status.currentTerm > status.currentTerm);
    return id === this.#node.id || (!isReplaced && this.#silence(id) < SILENT_MS);
  }

  stop(): void {
    this.#isStopped = true;
    clearInterval(this.#timer);
    this.#channel.close();
    this.#node.dispose();
  }

  /** Passes on the elapsed time, then one input, then does all that the node asks for. */
  #turn(input: () => void): void {
    if (this.#isStopped) return;
    try {
      const now = Math.floor(performance.now());
      this.#node.tick(now - this.#clock);
      this.#clock = now;
      input();
      this.#sendPending();
      for (let ready = this.#node.ready(); ready; ready = this.#node.ready()) this.#handle(ready);
      this.#report(false);
      this.#onChange();
    } catch (error) {
      this.#fail(error);
    }
  }

  #handle({ messages, write, restore, committed, events }: Ready): void {
    const node = this.#node;
    for (const message of messages) this.#post({ kind: 'raft', message });
    if (write) {
      // The node holds back the messages that depend on this write until `persisted`.
      this.#writing = this.#writing.then(() => this.#storage.append(write));
      this.#writing.then(
        () => this.#turn(() => node.persisted(write.number)),
        (error) => this.#fail(error),
      );
    }
    if (restore) {
      this.values = decode(restore.data);
      node.applied(restore.lastIncludedIndex);
    }
    for (const entry of committed) {
      const value: Value | null = entry.type === 'command' ? decode(entry.command) : null;
      if (value && !this.values.some(({ id }) => id === value.id)) this.values.push({ ...value, index: entry.index });
      node.applied(entry.index);
    }
    if (restore || committed.length > 0) {
      for (const { id } of this.values) this.pending.delete(id);
      const { lastApplied, firstLogIndex } = node.status();
      if (lastApplied - firstLogIndex >= COMPACT_AFTER_ENTRIES) node.compact(lastApplied, JSON.stringify(this.values));
    }
    const lines = events.filter(({ type }) => !ROUTINE.has(type)).map(({ text }) => text);
    this.events = [...lines.reverse(), ...this.events].slice(0, SHOWN_EVENTS);
  }

  #receive(packet: Packet): void {
    try {
      if (packet.kind === 'report') this.#record(packet.report);
      if (packet.kind === 'raft' && packet.message.to === this.#node.id) this.#node.step(packet.message);
      if (packet.kind === 'propose' && packet.to === this.#node.id) this.#node.propose(JSON.stringify(packet.value));
    } catch (error) {
      // A refusal changes nothing. A proposal that reached a former leader is sent again to the next one.
      if (!(error instanceof RaftError) || error.code === 'panic') throw error;
      this.events.unshift(`refused a message: ${error.message}`);
    }
  }

  #sendPending(): void {
    const { leader, currentTerm } = this.#node.status();
    for (const proposal of this.pending.values()) {
      if (leader === null || proposal.term === currentTerm) continue;
      proposal.term = currentTerm;
      const packet = { kind: 'propose', to: leader, value: proposal.value } as const;
      if (leader === this.#node.id) this.#receive(packet);
      else this.#post(packet);
    }
  }

  /** Reports a change at once. The periodic reports of the visible tab also wake the background tabs on time. */
  #report(isPeriodic: boolean): void {
    const status = { ...this.#node.status(), ticksUntilTimeout: 0 };
    const tail = this.#node.log(Math.max(0, status.lastLogIndex - SHOWN_ENTRIES + 1)).map((entry) => ({
      index: entry.index,
      term: entry.term,
      label: entry.type === 'command' ? (decode(entry.command) as Value).text : 'no-op',
    }));
    const report = { status, tail };
    // The timer of a tab that has long been hidden fires only once a minute.
    const isDue = isPeriodic || this.#silence(status.id) > 2 * TIMER_MS;
    if (!isDue && JSON.stringify(report) === JSON.stringify(this.reports.get(status.id))) return;
    this.#record(report);
    this.#post({ kind: 'report', report });
  }

  #record(report: Report): void {
    this.reports.set(report.status.id, report);
    this.#reportedAt.set(report.status.id, performance.now());
  }

  #silence(id: number): number {
    return performance.now() - (this.#reportedAt.get(id) ?? this.#startedAt);
  }

  #post(packet: Packet): void {
    this.#channel.postMessage(packet);
  }

  #fail(error: unknown): void {
    if (this.#isStopped) return;
    this.stop();
    this.#onFailure(error);
  }
}
