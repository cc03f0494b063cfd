// What the learner's node is written against. `raft-playground/build` exports these types.

export type Role = 'follower' | 'candidate' | 'leader';

/** What a client proposes. Store it and apply it unchanged. A no-op has the command `null`. */
export type Command = unknown;

export interface Entry {
  /** The term of the leader that created it. */
  term: number;
  command: Command;
}

/** The state machine after the entry `index`, whose term is `term`. */
export interface Snapshot {
  index: number;
  term: number;
  /** What `onCompact` received. Pass it on unchanged. */
  data: unknown;
}

/** What a node passes to `ctx.persist`, and its constructor receives after a restart. */
export interface SavedState {
  currentTerm: number;
  votedFor: number | null;
  log: Entry[];
  /** From stage 4. */
  snapshot?: Snapshot;
}

export interface RequestVote {
  type: 'RequestVote';
  term: number;
  lastLogIndex: number;
  lastLogTerm: number;
}

export interface RequestVoteReply {
  type: 'RequestVoteReply';
  term: number;
  voteGranted: boolean;
}

export interface AppendEntries {
  type: 'AppendEntries';
  term: number;
  /** The index of the entry just before `entries`, or 0. */
  prevLogIndex: number;
  prevLogTerm: number;
  entries: Entry[];
  /** The leader's `commitIndex`. */
  leaderCommit: number;
}

// biome-ignore lint/suspicious/noExplicitAny: a learner reads these fields without a cast.
type OwnFields = Record<string, any>;

/** It may have fields of your own, such as `matchIndex`. */
export interface AppendEntriesReply extends OwnFields {
  type: 'AppendEntriesReply';
  term: number;
  success: boolean;
}

export interface InstallSnapshot {
  type: 'InstallSnapshot';
  term: number;
  lastIncludedIndex: number;
  lastIncludedTerm: number;
  /** The whole snapshot. */
  data: unknown;
}

/** It may have fields of your own, such as `matchIndex`. */
export interface InstallSnapshotReply extends OwnFields {
  type: 'InstallSnapshotReply';
  term: number;
}

/** `term` is the sender's `currentTerm`. */
export type Message =
  RequestVote | RequestVoteReply | AppendEntries | AppendEntriesReply | InstallSnapshot | InstallSnapshotReply;

/** A node's only access to the outside. Its effects happen in call order. */
export interface Context {
  /** This server's number, from 1. */
  readonly id: number;
  /** The numbers of the other servers. */
  readonly peers: number[];
  /** A seeded number from 0 up to but not including 1. */
  random(): number;
  /** The simulated time in milliseconds, which may be fractional. */
  now(): number;
  /** Calls `onTimer(name)` once, after `ms`. It replaces a timer of the same name. */
  setTimer(name: string, ms: number): void;
  /** Cancels the timer, if it is set. */
  clearTimer(name: string): void;
  /** Sends a JSON copy, which may be lost, delayed, reordered or duplicated. */
  send(to: number, message: Message): void;
  /** From stage 3: saves a JSON copy in place of the previous one. */
  persist(state: SavedState): void;
  /** From stage 2: gives the next committed entry to the state machine, which is empty after a restart. */
  apply(index: number, command: Command): void;
  /** From stage 4: replaces the state machine with a snapshot. */
  restore(index: number, data: unknown): void;
}

/**
 * An instance of the class that your file exports by default. Its constructor takes `(ctx: Context, saved: SavedState | null)`.
 * Handlers are synchronous, and the host reads the fields after each call.
 */
export interface RaftServer {
  readonly role: Role;
  readonly currentTerm: number;
  readonly votedFor: number | null;
  /** From stage 2. The first item is entry `snapshot.index + 1`. */
  readonly log?: readonly Entry[];
  /** From stage 2. */
  readonly commitIndex?: number;
  /** From stage 4. Without it, the index is 0. */
  readonly snapshot?: Snapshot | undefined;
  onMessage(from: number, message: Message): void;
  /** `name` is `'election'`, `'heartbeat'` or any other that you have set. */
  onTimer(name: string): void;
  /** From stage 2. A server that is not the leader ignores it. */
  onPropose?(command: Command): void;
  /** From stage 4. `data` is the state machine up to `index`, which this server has applied. */
  onCompact?(index: number, data: unknown): void;
}
