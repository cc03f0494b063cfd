// What the console API returns: few properties, the most telling first, because `console.table` shows them all in that order.

import { type MemberStatus, readMembership } from '../analysis/cluster/membership.js';
import { isSpare } from '../analysis/index.js';
import type { Cluster, EventView, FrameServer, LogEntryView, MessageView, ServerView } from '../engine.js';

/** A value with a one-line text, which the custom formatter shows. */
export abstract class ConsoleValue {
  abstract toString(): string;
}

export class RaftEvent extends ConsoleValue {
  readonly id: number;
  readonly text: string;
  readonly kind: EventView['kind'];
  readonly server: number | null;
  readonly step: number;
  readonly timeMs: number;
  readonly #view: EventView;

  constructor(view: EventView) {
    super();
    this.id = view.id;
    this.text = view.text;
    this.kind = view.kind;
    this.server = view.server;
    this.step = view.step;
    this.timeMs = view.timeMs;
    this.#view = view;
  }

  get term(): number | null {
    return this.#view.term;
  }

  get index(): number | null {
    return this.#view.index;
  }

  /** The id of the event that caused this one. */
  get cause(): number | null {
    return this.#view.cause;
  }

  /** The fields of this kind of event. */
  get data(): EventView['data'] {
    return this.#view.data;
  }

  override toString(): string {
    return `#${this.id} ${this.timeMs} ms: ${describeEvent(this)}`;
  }
}

/** The sentence of an event, with its server if the sentence does not name it. */
export function describeEvent({ server, text }: { server: number | null; text: string }): string {
  return server === null || text.includes(`S${server}`) ? text : `S${server}: ${text}`;
}

export class ServerState extends ConsoleValue {
  readonly id: number;
  /** The Raft role of a running server. */
  readonly role: ServerView['role'] | 'crashed' | 'paused';
  readonly currentTerm: number;
  readonly votedFor: number | null;
  readonly lastIndex: number;
  readonly commitIndex: number;
  readonly lastApplied: number;
  /**
   * The server's place in the cluster, as the page shows it. Every row has this field. It is optional so that a program's own rows
   * compile without it.
   */
  readonly membership?: 'voter' | 'learner' | 'spare' | 'removed' | undefined;

  constructor(view: ServerView, lastIndex: number, membership?: ServerState['membership']) {
    super();
    this.id = view.id;
    this.role = view.status === 'up' ? view.role : view.status;
    this.currentTerm = view.currentTerm;
    this.votedFor = view.votedFor;
    this.lastIndex = lastIndex;
    this.commitIndex = view.commitIndex;
    this.lastApplied = view.lastApplied;
    this.membership = membership;
  }

  override toString(): string {
    return `S${this.id} ${this.role}, term ${this.currentTerm}, commitIndex ${this.commitIndex} of ${this.lastIndex}`;
  }
}

export class InFlightMessage extends ConsoleValue {
  readonly id: number;
  readonly kind: MessageView['kind'];
  readonly from: number;
  readonly to: number;
  readonly term: number;
  readonly summary: string;
  /** `null` while no delivery is scheduled. */
  readonly arrivesMs: number | null;

  constructor(view: MessageView) {
    super();
    this.id = view.id;
    this.kind = view.kind;
    this.from = view.from;
    this.to = view.to;
    this.term = view.term;
    this.summary = view.summary;
    this.arrivesMs = view.arrivesMs;
  }

  override toString(): string {
    return `${this.kind} S${this.from} → S${this.to}, term ${this.term}`;
  }
}

export class LogEntry extends ConsoleValue {
  readonly index: number;
  readonly term: number;
  readonly kind: LogEntryView['kind'];
  readonly text: string;
  /** As far as this server knows. */
  readonly committed: boolean;

  constructor(view: LogEntryView, commitIndex: number) {
    super();
    this.index = view.index;
    this.term = view.term;
    this.kind = view.kind;
    this.text = view.text;
    this.committed = view.index <= commitIndex;
  }

  override toString(): string {
    return `entry ${this.index}, term ${this.term}${this.committed ? ', committed' : ''}: ${this.text}`;
  }
}

/** One difference between two steps. `undefined` means that it does not exist at that step. */
export class Change extends ConsoleValue {
  /** Such as `S2.currentTerm`, `S1.log[4]` or `message 17`. */
  readonly what: string;
  readonly before: unknown;
  readonly after: unknown;

  constructor(what: string, before: unknown, after: unknown) {
    super();
    this.what = what;
    this.before = before;
    this.after = after;
  }

  override toString(): string {
    return `${this.what}: ${this.before} → ${this.after}`;
  }
}

/** The servers and the messages in flight at the cluster's current step. */
export class ClusterState extends ConsoleValue {
  readonly step: number;
  readonly timeMs: number;
  readonly servers: ServerState[];
  readonly messages: InFlightMessage[];

  constructor(cluster: Cluster) {
    super();
    const { step, timeMs, servers, messages } = cluster.view();
    const frame = cluster.frame();
    this.step = step;
    this.timeMs = timeMs;
    const statuses = readMembership(cluster).servers;
    this.servers = servers.map((view, i) => {
      const server = frame.servers[i] as FrameServer;
      return new ServerState(view, server.lastIndex, membershipOf(server, statuses[i] as MemberStatus));
    });
    this.messages = messages.map((message) => new InFlightMessage(message));
  }

  override toString(): string {
    return `step ${this.step}, ${this.timeMs} ms: ${this.servers.length} servers, ${this.messages.length} messages in flight`;
  }
}

function membershipOf(server: FrameServer, { member, exit }: MemberStatus): ServerState['membership'] {
  if (exit === 'removed') return 'removed';
  if (isSpare(server) || member === 'outsider') return 'spare';
  return member === 'learner' ? 'learner' : 'voter';
}
