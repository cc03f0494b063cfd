import type { FrameLayout } from '../generated/glue.js';
import { RaftError } from './error.js';

// What is drawn every frame, decoded from one flat array into objects that are reused from frame to frame.
//
// raft-wasm/src/engine/frame.rs writes the array. frame.test.ts compares these fields and codes with the engine's.

const HEADER = [
  'timeMs',
  'step',
  'headStep',
  'endTimeMs',
  'nextTimeMs',
  'branch',
  'servers',
  'messages',
  'events',
  'violations',
  'rulesOff',
  'logVersion',
  'clients',
  'joint',
  'losses',
] as const;
const SERVER = [
  'id',
  'status',
  'role',
  'term',
  'votedFor',
  'leader',
  'commitIndex',
  'lastApplied',
  'lastIndex',
  'lastTerm',
  'lastIncludedIndex',
  'durableIndex',
  'timerKind',
  'timerRemainingMs',
  'timerTotalMs',
  'clockRatePermille',
  'pendingWrites',
  'votesGranted',
  'voters',
  'member',
  'takingSnapshot',
  'transferTarget',
  'diskLatencyMs',
  'diskLies',
  'firstRetainedIndex',
  'keepsEntries',
] as const;
const PROGRESS = ['nextIndex', 'matchIndex', 'state', 'inflight', 'snapshotSent', 'snapshotTotal'] as const;
const LINK = ['cut', 'held', 'flapping'] as const;
const MESSAGE = [
  'id',
  'kind',
  'from',
  'to',
  'term',
  'sentMs',
  'arrivesMs',
  'success',
  'entries',
  'prevIndex',
  'commit',
] as const;

type Fields<N extends readonly string[]> = { -readonly [K in N[number]]: number };
/**
 * The position of the run, and the numbers of its servers, messages in flight, events and so on. `nextTimeMs` is -1 when
 * nothing is scheduled. `logVersion` changes when entries are appended or truncated, and when a server crashes. Compaction does
 * not change it: that shows in `FrameServer.lastIncludedIndex`.
 */
export type FrameHeader = Fields<typeof HEADER>;
/**
 * `votedFor`, `leader` and `transferTarget` are 0 for none. `voters` and `votesGranted` are bit sets, in which the lowest bit
 * is server 1. `diskLatencyMs` is the longest time that a sync takes, and `diskLies` is 1 while fsync is unreliable.
 * `firstRetainedIndex` is the first entry that a server can send; its snapshot may cover that entry too. `keepsEntries` is 1 if
 * a snapshot's `keep` has chosen such entries. See also `STATUS`, `ROLE`, `TIMER` and `MEMBER`.
 */
export type FrameServer = Fields<typeof SERVER>;
/** `state` is 0 for none, 1 for probe, 2 for replicate and 3 for snapshot. The snapshot fields count bytes. */
export type FrameProgress = Fields<typeof PROGRESS>;
/** One direction between two servers; each number is 0 or 1. */
export type FrameLink = Fields<typeof LINK>;
/** `arrivesMs` is -1 while no delivery is scheduled. `success` is 1 or 0 in a reply that has a result, and otherwise -1. */
export type FrameMessage = Fields<typeof MESSAGE>;

/** Values of `FrameServer.status`. */
export const STATUS = { up: 0, crashed: 1, paused: 2 } as const;
/** Values of `FrameServer.role`. */
export const ROLE = { follower: 0, preCandidate: 1, candidate: 2, leader: 3 } as const;
/**
 * Bits of `FrameServer.member` in the leader's configuration; 0 for a server outside it. `outgoingVoter` marks a voter of
 * C_old while the configuration is joint (`FrameHeader.joint`), and can be set together with `voter`.
 */
export const MEMBER = { voter: 1, outgoingVoter: 2, learner: 4 } as const;
/** Values of `FrameServer.timerKind`. */
export const TIMER = { none: 0, election: 1, heartbeat: 2 } as const;
/** Values of `FrameMessage.kind`; the order of `MessageKind`. */
export const MESSAGE_KIND = {
  requestVote: 0,
  requestVoteReply: 1,
  preVote: 2,
  preVoteReply: 3,
  appendEntries: 4,
  appendEntriesReply: 5,
  installSnapshot: 6,
  installSnapshotReply: 7,
  timeoutNow: 8,
  readIndex: 9,
  readIndexReply: 10,
} as const;

/** The running servers that act as leader: the highest term first, and within a term the lowest id. */
export const leadersOf = <Server extends Pick<FrameServer, 'role' | 'status' | 'term'>>(frame: {
  servers: readonly Server[];
}): Server[] =>
  frame.servers
    .filter(({ role, status }) => role === ROLE.leader && status === STATUS.up)
    .sort((a, b) => b.term - a.term);

/** The running leader with the highest term. */
export function leaderOf<Server extends { role: number; status: number; term: number }>(frame: {
  servers: readonly Server[];
}): Server | undefined {
  return leadersOf(frame)[0];
}

/** Whether a server has a leader's snapshot that its state machine has not yet taken over. */
export const isRestoring = (
  server: Pick<FrameServer, 'status' | 'lastApplied' | 'lastIncludedIndex'> | undefined,
): boolean => server !== undefined && server.status !== STATUS.crashed && server.lastApplied < server.lastIncludedIndex;

class Reader<N extends readonly string[]> {
  readonly width: number;
  /** Where each field is in a record. */
  readonly offsets: Fields<N>;
  readonly #fields: [name: N[number], offset: number][];
  readonly #blank: Fields<N>;

  constructor(names: N, layout: readonly string[], part: string) {
    this.width = layout.length;
    this.#fields = names.map((name: N[number]) => {
      const offset = layout.indexOf(name);
      if (offset < 0) throw new RaftError('internal', `the frame layout has no field ${part}.${name}`);
      return [name, offset];
    });
    this.offsets = Object.fromEntries(this.#fields) as Fields<N>;
    this.#blank = Object.fromEntries(names.map((name) => [name, 0])) as Fields<N>;
  }

  /** Updates a record that was decoded from the same position of `before`. Most fields do not change between frames. */
  read(data: Float64Array, before: Float64Array, base: number, into: Fields<N>): void {
    for (const [name, offset] of this.#fields) {
      const value = data[base + offset] as number;
      if (value !== before[base + offset]) into[name] = value;
    }
  }

  blank(): Fields<N> {
    return { ...this.#blank };
  }
}

/**
 * Written out, since there are hundreds of messages in a frame: a field whose name is in a variable takes many times as long.
 * frame.test.ts fails if a field of `MESSAGE` is missing here.
 */
function readMessage(data: Float64Array, base: number, at: FrameMessage, into: FrameMessage): void {
  into.id = data[base + at.id] as number;
  into.kind = data[base + at.kind] as number;
  into.from = data[base + at.from] as number;
  into.to = data[base + at.to] as number;
  into.term = data[base + at.term] as number;
  into.sentMs = data[base + at.sentMs] as number;
  into.arrivesMs = data[base + at.arrivesMs] as number;
  into.success = data[base + at.success] as number;
  into.entries = data[base + at.entries] as number;
  into.prevIndex = data[base + at.prevIndex] as number;
  into.commit = data[base + at.commit] as number;
}

/** The layout of `encodeFrame`, for a run whose frames do not come from wasm. */
export const FRAME_LAYOUT: FrameLayout = {
  header: [...HEADER],
  server: [...SERVER],
  progress: [...PROGRESS],
  link: [...LINK],
  message: [...MESSAGE],
  kinds: [],
};

/** The contents of a frame. A number that is left out is 0. */
export interface FrameParts {
  header: Partial<Omit<FrameHeader, 'servers' | 'messages'>>;
  servers: readonly Partial<FrameServer>[];
  messages: readonly Partial<FrameMessage>[];
  progress?(leader: number, peer: number): Partial<FrameProgress> | undefined;
  link?(from: number, to: number): Partial<FrameLink> | undefined;
}

/** Returns the array that a frame with `FRAME_LAYOUT` decodes. */
export function encodeFrame({ header, servers, messages, progress, link }: FrameParts): Float64Array {
  const n = servers.length;
  const pairs = n * n * (PROGRESS.length + LINK.length);
  const data = new Float64Array(HEADER.length + n * SERVER.length + pairs + messages.length * MESSAGE.length);
  let base = 0;
  const push = (names: readonly string[], record?: Partial<Record<string, number>>) => {
    if (record) for (let i = 0; i < names.length; i++) data[base + i] = record[names[i] as string] ?? 0;
    base += names.length;
  };
  push(HEADER, { ...header, servers: n, messages: messages.length });
  for (const server of servers) push(SERVER, server);
  for (let a = 1; a <= n; a++) for (let b = 1; b <= n; b++) push(PROGRESS, progress?.(a, b));
  for (let a = 1; a <= n; a++) for (let b = 1; b <= n; b++) push(LINK, link?.(a, b));
  for (const message of messages) push(MESSAGE, message);
  return data;
}

const NOTHING = new Float64Array();

/** The state of a cluster as numbers, for drawing. The next call of `cluster.frame()` overwrites it. */
export class Frame {
  readonly header: FrameHeader;
  readonly servers: FrameServer[] = [];
  /** Messages in flight; only the first `header.messages` are of this frame. */
  readonly messages: FrameMessage[] = [];
  readonly #progress: FrameProgress[] = [];
  readonly #links: FrameLink[] = [];
  readonly #readers;
  /** What the objects were filled from. */
  #data: Float64Array = NOTHING;

  /** @internal */
  constructor(layout: FrameLayout) {
    this.#readers = {
      header: new Reader(HEADER, layout.header, 'header'),
      server: new Reader(SERVER, layout.server, 'server'),
      progress: new Reader(PROGRESS, layout.progress, 'progress'),
      link: new Reader(LINK, layout.link, 'link'),
      message: new Reader(MESSAGE, layout.message, 'message'),
    };
    this.header = this.#readers.header.blank();
  }

  /** The leader's replication progress for `peer`. Valid only while `leader` is leader. */
  progress(leader: number, peer: number): FrameProgress {
    return this.#progress[(leader - 1) * this.header.servers + peer - 1] as FrameProgress;
  }

  /** Whether messages `from` → `to` are cut off. */
  cut(from: number, to: number): boolean {
    return this.link(from, to)?.cut === 1;
  }

  /** Whether the direction `from` → `to` is cut, holds messages or flaps. */
  link(from: number, to: number): FrameLink | undefined {
    return this.#links[(from - 1) * this.header.servers + to - 1];
  }

  /** Whether any link has a fault that `heal()` would repair. */
  get hasBadLink(): boolean {
    return this.#links.some(({ cut, held, flapping }) => cut + held + flapping > 0);
  }

  /** @internal */
  decode(data: Float64Array): void {
    const { header, server, progress, link, message } = this.#readers;
    const servers = data[header.offsets.servers] as number;
    // With another number of servers every record has another place.
    const before = servers === this.header.servers ? this.#data : NOTHING;
    this.#data = data;
    header.read(data, before, 0, this.header);
    const n = this.header.servers;
    let base = header.width;
    this.servers.length = n;
    for (let i = 0; i < n; i++, base += server.width) {
      this.servers[i] ??= server.blank();
      server.read(data, before, base, this.servers[i] as FrameServer);
    }
    this.#progress.length = n * n;
    for (let i = 0; i < n * n; i++, base += progress.width) {
      this.#progress[i] ??= progress.blank();
      progress.read(data, before, base, this.#progress[i] as FrameProgress);
    }
    this.#links.length = n * n;
    for (let i = 0; i < n * n; i++, base += link.width) {
      this.#links[i] ??= link.blank();
      link.read(data, before, base, this.#links[i] as FrameLink);
    }
    for (let i = 0; i < this.header.messages; i++, base += message.width) {
      this.messages[i] ??= message.blank();
      readMessage(data, base, message.offsets, this.messages[i] as FrameMessage);
    }
  }
}
