// The data of the grader: trials, scripted tests and results.

import type { RuleId } from '../../www/src/analysis/algorithm/rules.js';
import type { Fact } from '../../www/src/engine/catalog/types.js';
import type { Context, Entry, Message, Role, SavedState, Snapshot } from './interface.js';

export type * from './interface.js';

/** Election, replication, persistence, snapshots. */
export type Stage = 1 | 2 | 3 | 4;

export interface Text {
  en: string;
  zh: string;
}

/** A learner's node: the text of a JavaScript file, or the bytes of a WebAssembly module. */
export type Source = string | Uint8Array;

export type Handler = 'constructor' | 'onMessage' | 'onTimer' | 'onPropose' | 'onCompact';
export type NodeClass = new (ctx: Context, saved: SavedState | null) => object;

/** What the source sees as `Math.random`, `Date` and `console`. */
export interface Environment {
  random(): number;
  now(): number;
  /** Without it, the console does nothing. */
  log?: ((text: string) => void) | undefined;
  /** A module reports a goroutine that outlives this call, with the `file:line` that started it or `''`. */
  onGoroutine?(place: string): void;
}

/** The learner's source, compiled. A `ProblemError` that it throws is reported as it is worded. */
export interface Program {
  /** Evaluates the source. Called once per server start. */
  instantiate(environment: Environment): NodeClass;
  /** Resets the loop guard. With `pause`, a debuggable program pauses in the first of its functions that is entered. */
  beginCall(pause?: boolean): void;
  /** Throws what a guard threw in this call, even if the learner's code caught it. */
  endCall(): void;
  /** The problem that a thrown value stands for; `null` for an ordinary exception. */
  explain(error: unknown): (Error & { problem: Problem }) | null;
  /** The learner's lines in the stack of an error, innermost first, each once. */
  linesOf(error: unknown): number[];
  /** The value of `Failure.handlerLine`. */
  handlerLine(handler: Handler): number | null | undefined;
  /** In a module: the file of a line that `linesOf` has returned. */
  fileOf?(line: number): string | undefined;
}

/** `'leader'` is the running leader with the highest term. An action that has no target, or cannot apply, does nothing. */
export type Target = number | 'leader';

export type Action =
  /** Fires the timer `'election'`. If the node keeps time in another way, runs its clock until it starts an election. */
  | { type: 'timeout'; server: Target }
  | { type: 'propose'; server: Target; command: string }
  /** Calls `onCompact` with the last applied index, less `keep`. */
  | { type: 'compact'; server: Target; keep?: number }
  /**
   * With `afterEffects`, the crash comes in the next call that sends, persists or applies more often than that, after
   * that many of them. Before stage 3 nothing is persisted, so a crash only pauses the server and a restart resumes it.
   */
  | { type: 'crash'; server: Target; afterEffects?: number }
  | { type: 'restart'; server: number }
  /** Cuts the links between `servers` and all others, and reconnects the rest. */
  | { type: 'partition'; servers: Target[] }
  /** Cuts, holds or releases the messages from `from` to `to`. An end that is left out stands for every server. */
  | { type: 'cut' | 'hold' | 'release'; from?: Target; to?: Target }
  /** Reconnects and releases every link. */
  | { type: 'heal' }
  /** Copies the messages in flight. The copies arrive `afterMs` later. */
  | { type: 'duplicate'; afterMs: number }
  /** Delays the messages in flight, so that later ones overtake them. */
  | { type: 'delay'; afterMs: number }
  /** Loses the messages in flight. */
  | { type: 'drop' };

/** It happens after everything else that is due at `atMs`. */
export type TimedAction = Action & { atMs: number };

/** A safe way of writing a node that a scripted test must adapt to. */
export type Style =
  /** Its leader sends one entry in a request, and its follower takes no more. */
  | 'singleEntries'
  /** It compacts only a longer log, or only when it is asked again. */
  | 'lateCompaction'
  /** Its follower relies on a `leaderCommit` that never passes the end of the request. */
  | 'cappedCommit'
  /** Its follower commits only up to an entry of the current term. */
  | 'ownTermCommit'
  /** It does not adopt the term of an AppendEntries. */
  | 'ignoredTerm'
  /** Its leader steps down when it does not hear from a majority. */
  | 'checkQuorum'
  /** Its follower needs longer than an election timeout to apply an entry. */
  | 'slowApply';

/** What keeps a scripted test from finishing: a style, or an election that the test could not hold back. */
export type Obstacle = Style | 'election';

/** JSON. With the source, it determines a run completely. */
export interface Trial {
  /**
   * `'run'` plays `actions` until `endMs`. `'random'` then heals the cluster and waits for progress. Any other is the id of
   * a scripted test, which has no use for `actions` and `endMs`.
   */
  test: string;
  stage: Stage;
  servers: number;
  seed: number;
  /** In the order of time. */
  actions: TimedAction[];
  endMs: number;
  /** The code of a note. The run ends at the first note with this code, as it does at a failure. */
  note?: string;
  /** For a scripted test: the styles of the node that its steps are adapted to. */
  adaptedTo?: Style[];
}

/** How a node keeps time and counts terms. */
export interface NodeTiming {
  /** Firing the timer `'election'` starts an election. Otherwise only the server's own clock does. */
  readonly hasElectionTimer: boolean;
  /** Its `currentTerm` at the first start. */
  readonly firstTerm: number;
  /** The term that it gives to index 0. */
  readonly emptyTerm: number;
  /** Without such a timer: its longest election timeout, and a time that is well below its shortest. */
  readonly timeoutMs: number;
  readonly graceMs: number;
}

/** A log and the fields that are persisted with it. `log[0]` is entry `snapshot.index + 1`. */
export interface Stored {
  readonly currentTerm: number;
  readonly votedFor: number | null;
  readonly log: readonly Entry[];
  /** Index 0 if there is none. */
  readonly snapshot: Snapshot;
  readonly lastIndex: number;
  readonly lastTerm: number;
}

/** A validated copy of a node's fields, which never changes. In stage 1 the log is empty. */
export interface NodeState extends Stored {
  readonly role: Role;
  readonly commitIndex: number;
}

/** A message that was sent. */
export interface Packet {
  readonly id: number;
  readonly from: number;
  readonly to: number;
  readonly message: Message;
  readonly sentMs: number;
  /** `null` if a test made it up. */
  readonly origin: Origin | null;
}

/** An effect, by the number of its call and its position in `effects`. */
export interface Origin {
  call: number;
  effect: number;
}

export type Effect =
  | { type: 'send'; packet: Packet }
  | { type: 'persist'; saved: Stored }
  | { type: 'apply'; index: number; command: unknown }
  | { type: 'restore'; index: number; data: unknown }
  | { type: 'setTimer'; name: string; ms: number }
  | { type: 'clearTimer'; name: string };

/** One call into a node. */
export interface Call {
  /** From 0, over all servers. */
  readonly number: number;
  readonly server: number;
  readonly atMs: number;
  readonly handler: Handler;
  /** What `onMessage` received. */
  readonly packet: Packet | null;
  /** What `onTimer` received. */
  readonly timer: string | null;
  /** For a constructor, the saved state. */
  readonly before: NodeState;
  readonly after: NodeState;
  /** In call order. `persist` is listed from stage 3, `apply` and `restore` from stage 2. */
  readonly effects: readonly Effect[];
  /** The packets of its `send` effects. */
  readonly sent: readonly Packet[];
}

export interface Timer {
  /** On the server's own clock. */
  readonly deadlineMs: number;
  readonly ms: number;
}

/** A server as it is now. */
export interface Server {
  readonly id: number;
  readonly isUp: boolean;
  readonly state: NodeState;
  /** The last value given to `ctx.persist`, from stage 3. */
  readonly saved: Stored | null;
  readonly timers: ReadonlyMap<string, Timer>;
  /** The time on its own clock. */
  readonly now: number;
  /** The data of the state machine, by index. */
  readonly machine: readonly unknown[];
  /** The index that the state machine has reached. */
  readonly lastApplied: number;
}

/** What is wrong, in words. */
export interface Problem {
  code: string;
  values: Record<string, unknown>;
  text: Text;
  hint?: Text;
  /** More facts of the run. For a failure of progress: what else stopped or repeated, and the state of each server. */
  observed?: Text[];
  /** The rule of the Algorithm panel. */
  rule?: RuleId;
  /** The id of a lesson. */
  lesson?: string;
  /** The id of an invariant, such as `I1`. */
  invariant?: string;
  /** The two facts that contradict each other, from which the page words a violation of the invariant. */
  facts?: [Fact, Fact];
}

export type Field = 'role' | 'currentTerm' | 'votedFor' | 'log' | 'commitIndex' | 'snapshot';

/** Where to look: a call, and in it an effect or the last assignment to a field. That gives the learner's line. */
export interface Blame {
  call: number;
  effect?: number;
  field?: Field;
  /** In the log: the entry whose write is wanted. */
  index?: number;
  /** The wanted write is the one that removed or changed that entry, whatever took its place later. */
  isRemoved?: boolean;
}

export interface PacketFilter {
  from?: number;
  to?: number;
  type?: Message['type'];
}

/**
 * What a script drives. Every server runs the learner's code and has been constructed. Every link is held, and time passes
 * only in `wait`. All checks run after each call and end the script by throwing. After the first `inject`, those that
 * compare servers are off, since a made-up message has no sender that could justify it.
 */
export interface Cluster {
  readonly servers: number;
  readonly stage: Stage;
  readonly timing: NodeTiming;
  readonly trial: Trial;
  readonly now: number;
  /** Every call so far. */
  readonly calls: readonly Call[];
  server(id: number): Server;
  /** The running leader with the highest term. */
  leader(): Server | undefined;
  /** Returns the call that it caused, if any. */
  act(action: Action): Call | undefined;
  /** Fires any timer now, if it is set. */
  fire(server: number, timer: string): Call | undefined;
  /** Delivers a made-up message now. */
  inject(from: number, to: number, message: Message): Call;
  /** The messages in flight, held or not, oldest first. */
  inFlight(filter?: PacketFilter): Packet[];
  /** Delivers a packet now, whatever its link. One that is not in flight arrives as a duplicate. No call if the receiver is down. */
  deliver(packet: Packet): Call | undefined;
  drop(filter?: PacketFilter): void;
  /**
   * Lets up to `ms` pass: timers fire, and messages arrive on released links after 2 to 10 ms. Without `elections`, the timer
   * `'election'` is paused, or the clock of a server stops before it could time out; an election then ends the run, as
   * `end` does. Returns `true` as soon as `until` holds, which is asked after each call.
   */
  wait(ms: number, options?: { until?: () => boolean; elections?: boolean }): boolean;
  /** Ends the test. By default the last call is blamed. A packet's `origin` is a `Blame`. */
  fail(problem: Problem, blame?: Blame | null): never;
  /** Reports a safe departure from the paper. The test goes on. */
  note(problem: Problem, blame?: Blame | null): void;
  /** Ends the run without a failure. The test runs again, adapted to the obstacle, or is reported as incomplete. */
  end(obstacle: Obstacle): never;
  /** Runs steps on a new cluster of the same nodes, which is not recorded. `undefined` if they end early. */
  onSeparateCluster<T>(steps: (cluster: Cluster) => T, seed?: number): T | undefined;
}

export interface TestInfo {
  id: string;
  group: 'rule' | 'calm' | 'schedule' | 'random';
  title: Text;
  rule?: RuleId;
  /** The id of a lesson. */
  lesson?: string;
}

/** A rule test or a schedule. It is replayed by its id, so `run` may depend on nothing but the cluster. */
export interface ScriptedTest extends TestInfo {
  /** The first stage that runs it. */
  stage: Stage;
  servers: number;
  /** From stage 3: what the servers find on their disks at the start, by id. This counts as an `inject`. */
  saved?: Record<number, SavedState>;
  run(cluster: Cluster): void;
}

export interface Failure extends Problem {
  /** The learner's line, from 1. */
  line: number | null;
  /** For a WebAssembly module: the file of `line`, as the module names it. */
  sourceFile?: string;
  /** If `line` is `null`: a line that ran in the same call. It need not be the wrong one. */
  nearby?: { line: number; sourceFile?: string };
  /** The message or timer that the blamed call handled, and when. */
  trigger?: Text;
  /** The learner's lines that led to `line`, from its caller outwards. */
  callers: number[];
  /** The blamed call: its number, its server and its handler. `null` if the source could not be loaded. */
  call: number | null;
  server: number | null;
  handler: Handler | null;
  /**
   * The line at which `handler` begins, or `null` if no class declares it. It is present only if `line` is `null` and the JavaScript
   * engine's stack traces have no lines for the learner's code, as in Safari.
   */
  handlerLine?: number | null;
  trial: Trial;
  /** The deciding step of the recorded run, which is its last. */
  step: number;
  hash: string;
  /** The number of actions before shrinking. */
  shrunkFrom?: number;
  /** In a random trial that got that far: when the grader healed all links and restarted all crashed servers. */
  faultsEndedMs?: number;
}

export interface Progress {
  /** The test that is running. */
  test: string;
  /** The tests that have passed, and all. */
  done: number;
  total: number;
  /** The random trials that have passed. */
  trials: number;
  isShrinking: boolean;
}

export interface GradeOptions {
  stage: Stage;
  /** The number of random trials; 1,000 by default. */
  trials?: number;
  /** The seed of the first random trial; 1 by default. The others count up from it. */
  seed?: number;
  /** The `trial.seed` of earlier failures. They run before the other random trials. */
  firstSeeds?: readonly number[];
  /** Makes the first note the `failure`. */
  strict?: boolean;
  onProgress?(progress: Progress): void;
}

export interface Report {
  passed: boolean;
  tests: { id: string; status: 'passed' | 'failed' | 'skipped' }[];
  /** The random trials that passed. */
  trials: number;
  failure: Failure | null;
  /** Safe departures from the paper, the first of each `code`. The `trial` of a note replays up to it. */
  notes: Failure[];
  /** The tests that found no failure, but could not run all their steps on this node. Their `status` is `'passed'`. */
  incomplete: { id: string; reason: Text }[];
}

export interface Recording {
  /** The text of a recorded run (docs/reference/recorded-runs.md). */
  run: string;
  hash: string;
  failure: Failure | null;
  /** The notes that the run passed, the first of each `code`. */
  notes: Problem[];
  /** What the source wrote to the console. */
  logs: { step: number; server: number; text: string }[];
  calls: { call: number; step: number; server: number; handler: Handler }[];
}
