import type {
  Action,
  BranchView,
  ClusterConfig,
  Condition,
  ExpectationView,
  KindName,
  LogWindow,
  MetricsReport,
  OperationView,
  RuleView,
  Run,
  Scenario,
  Simulation,
  Vocabularies,
} from '../generated/glue.js';
import { SENTENCES } from '../i18n/en/events.js';
import { Acting } from './acting.js';
import * as is from './arguments.js';
import type { ExportFormat } from './export.js';
import type { Frame } from './frame.js';
import type { EventView, Marker, MessageView, ServerView, ViolationView } from './happenings.js';
import { type EngineSource, Instance } from './instance.js';
import { decodeLink, encodeLink } from './link.js';
import { arriving } from './module.js';
import { type ActOutcome, outcomeOf } from './outcome.js';
import { type BranchRef, branchId, type EventRef, eventId, type ServerRef, serverId } from './references.js';
import { replay } from './replay.js';
import * as shapes from './shapes.js';
import { textOf } from './streams.js';
import { tellEvent, tellMarker, tellMessage, tellServer, tellViolation } from './telling.js';
import { type Outline, type Packed, type RecordedAction, Transcript } from './transcript.js';

const MAX_STEPS = 10_000_000;
const DEFAULT_STEPS = 1_000_000;
/** More than any run has. */
const MOST = 0xffff_ffff;

/**
 * One Raft cluster with its own engine, in a page, a worker or Node.
 *
 * Every method checks its arguments and throws `RaftError` without changing anything when one is wrong.
 * After a panic (`code: 'panic'`, a bug of this project) the cluster is dead and every call throws that
 * same error; other clusters go on.
 */
export class Cluster extends Acting {
  readonly #instance: Instance;
  readonly #transcript: Transcript;

  private constructor(instance: Instance) {
    super();
    this.#instance = instance;
    this.#transcript = new Transcript(instance);
  }

  /** A fresh cluster: `Cluster.create({ servers: 5, seed: 42, rules: { preVote: false } })`. */
  static async create(config: ClusterConfig, source: EngineSource = {}): Promise<Cluster> {
    const checked = shapes.clusterConfig(config);
    return new Cluster(
      await Instance.make(source, ['create', checked], ({ Simulation }) => Simulation.create(checked)),
    );
  }

  /**
   * A scenario file, as JSON text or as the parsed object. Errors name the JSON path. One whose servers follow another design
   * than Raft is refused (`unsupportedByDesign`): `Workshop.playScenario` plays it.
   */
  static async fromScenario(scenario: string | Scenario, source: EngineSource = {}): Promise<Cluster> {
    const json = is.json(scenario, 'scenario');
    is.longText(is.MAX_JSON)(json, 'scenario');
    return new Cluster(
      await Instance.make(source, ['fromScenario', json], ({ Replaying }) => replay(Replaying.create(true), json)),
    );
  }

  /** What `save()` or `pack()` returned. A long run is repeated in slices, so that a page stays responsive meanwhile. */
  static async load(recording: Packed, source: EngineSource = {}): Promise<Cluster> {
    const text = recording instanceof Blob ? await textOf(recording.slice(0, is.MAX_JSON)) : recording;
    is.longText(is.MAX_JSON)(text, 'recording');
    return new Cluster(
      await Instance.make(source, ['load', text], ({ Replaying }) => replay(Replaying.create(false), text)),
    );
  }

  /** What `link()` returned, with or without the `#`. */
  static async fromLink(hash: string, source: EngineSource = {}): Promise<Cluster> {
    is.longText(is.MAX_JSON)(hash, 'hash');
    return Cluster.load(await decodeLink(hash), source);
  }

  // ---------------------------------------------------------------- time

  /** Lets `n` milliseconds of simulated time pass (one tick of a server with an exact clock is one). */
  tick(n = 1): number {
    return this.advance(is.integer(0, 1_000_000_000)(n, 'n'));
  }

  /** Lets simulated time pass. Returns the steps executed. */
  advance(ms: number, limit: { maxSteps?: number } = {}): number {
    const duration = is.milliseconds(ms, 'ms');
    const max = maxSteps(limit);
    return this.#instance.change('advance', [duration, max], (s) =>
      s.advanceTo(this.#instance.read(s).header.timeMs + duration, max),
    );
  }

  /** Runs every step due up to a moment; stops early after `maxSteps`. Returns the steps executed. */
  advanceTo(timeMs: number, limit: { maxSteps?: number } = {}): number {
    const time = is.milliseconds(timeMs, 'timeMs');
    const max = maxSteps(limit);
    return this.#instance.advanceTo(time, max);
  }

  /** Executes the next delivery, timer, disk completion or action. `false`: nothing is scheduled. */
  step(): boolean {
    return this.#instance.change('step', [], (s) => s.step());
  }

  /** Goes back by `n` steps, to the beginning at most. Nothing is forgotten: `step()` repeats the recorded run. */
  stepBack(n = 1): void {
    const back = is.integer(0)(n, 'n');
    this.#instance.change('stepBack', [back], (s) => s.seek(Math.max(0, this.#instance.read(s).header.step - back)));
  }

  /** Runs until the condition holds. `held: false` when `maxSteps` were used up or nothing is scheduled. */
  runUntil(condition: Condition, limit: { maxSteps?: number } = {}): { held: boolean; steps: number } {
    const checked = shapes.condition(condition);
    const max = maxSteps(limit);
    const run = (s: Simulation) => s.runUntil(checked, max);
    // Without a step it only looks.
    return max === 0 ? this.#instance.look(run) : this.#instance.change('runUntil', [checked, max], run);
  }

  /** Runs until the script is over. `false` when `maxSteps` were used up. */
  runScript(limit: { maxSteps?: number } = {}): boolean {
    const max = maxSteps(limit);
    return this.#instance.change('runScript', [max], (s) => s.runScript(max));
  }

  /** Shows any recorded step of the current branch. */
  seek(step: number): void {
    const to = is.count()(step, 'step');
    this.#instance.change('seek', [to], (s) => s.seek(to));
  }

  seekTime(timeMs: number): void {
    const time = is.milliseconds(timeMs, 'timeMs');
    this.#instance.change('seekTime', [time], (s) => s.seekTime(time));
  }

  /** The latest recorded step at or before a moment. */
  stepAt(timeMs: number): number {
    const time = is.milliseconds(timeMs, 'timeMs');
    return this.#instance.look((s) => s.stepAt(time));
  }

  // ---------------------------------------------------------------- acting

  override act(action: Action): ActOutcome {
    const checked = shapes.action(action);
    return this.#instance.change('act', [checked], (s) => outcomeOf(s, checked, s.act(checked)));
  }

  /**
   * Delivers the messages in flight, oldest first, then the messages that those cause, until none is left. No time passes, and
   * each delivery is a recorded step. A message for a crashed server is dropped; one for a paused server stays in flight.
   */
  deliverAll(options: DeliveryOptions = {}): DeliveryReport {
    const { kind, from, to, limit = 10_000 } = shapes.delivery(options, 'options');
    // Rejects a server that this cluster does not have.
    for (const server of [from, to]) if (server !== undefined) this.inspect(server);
    const servers = this.frame().servers.map(({ id }) => this.inspect(id));
    const matching = () =>
      this.messages({ payloads: false }).filter(
        (it) => it.kind === (kind ?? it.kind) && it.from === (from ?? it.from) && it.to === (to ?? it.to),
      );
    const unavailable = new Set(servers.filter(({ status }) => status === 'paused').map(({ id }) => id));
    let [delivered, lost] = [0, 0];
    for (;;) {
      const remaining = matching();
      const batch = remaining.filter(({ to }) => !unavailable.has(to)).slice(0, limit - delivered - lost);
      if (batch.length === 0) return { delivered, lost, remaining: remaining.length };
      for (const message of batch) {
        const isCrashed = servers[message.to - 1]?.status === 'crashed';
        const outcome = isCrashed ? this.drop(message) : this.deliver(message);
        if (outcome.waiting) unavailable.add(message.to);
        else if (outcome.lost) lost++;
        else delivered++;
      }
    }
  }

  // ---------------------------------------------------------------- branches

  /** Opens a new branch at the present position and returns its id. */
  fork(): number {
    return this.#instance.change('fork', [], (s) => s.fork());
  }

  branches(): BranchView[] {
    return this.#instance.look((s) => s.branches());
  }

  switchBranch(id: BranchRef, step?: number): void {
    const branch = shapes.id(branchId(id), 'id');
    const to = step === undefined ? undefined : is.count()(step, 'step');
    this.#instance.change('switchBranch', [branch, to], (s) => s.switchBranch(branch, to));
  }

  // ---------------------------------------------------------------- looking

  /** Calls `listener` after every call that steps, seeks, acts or changes the branch. Returns a function that removes it. */
  onChange(listener: () => void): () => void {
    if (typeof listener !== 'function') is.refuse('listener', { type: 'function' }, listener);
    return this.#instance.onChange(listener);
  }

  /** What is drawn every frame. The same object is filled again by the first call after a change. */
  frame(): Frame {
    return this.#instance.look((s) => this.#instance.read(s));
  }

  /** The present state as fresh plain objects, friendly to `console.table`. */
  view(): ClusterView {
    return this.#instance.look((s) => {
      const { header } = this.#instance.read(s);
      const servers = Array.from({ length: header.servers }, (_, i) => tellServer(s.inspect(i + 1)));
      return {
        timeMs: header.timeMs,
        step: header.step,
        headStep: header.headStep,
        branch: header.branch,
        servers,
        messages: s.messages(true).map(tellMessage),
      };
    });
  }

  log(server: ServerRef, firstIndex = 1, count = 1_000): LogWindow {
    const id = shapes.server(serverId(server), 'server');
    const first = is.count()(firstIndex, 'firstIndex');
    const length = is.integer(0, 1_000_000)(count, 'count');
    return this.#instance.look((s) => s.log(id, first, length));
  }

  inspect(server: ServerRef): ServerView {
    const id = shapes.server(serverId(server), 'server');
    return this.#instance.look((s) => tellServer(s.inspect(id)));
  }

  /** All keys and values of a server's state machine; `inspect().state` stops at 100 keys. */
  state(server: ServerRef): Record<string, string> {
    const id = shapes.server(serverId(server), 'server');
    return this.#instance.look((s) => s.state(id));
  }

  /** The messages in flight, oldest first. `payloads: false` leaves `rpc.entries` and `rpc.data` empty, which is faster. */
  messages(options: { payloads?: boolean } = {}): MessageView[] {
    const { payloads = true } = is.object({ payloads: is.boolean })(options, 'options');
    return this.#instance.look((s) => s.messages(payloads).map(tellMessage));
  }

  /** Events up to the present position, from event id `since`. */
  events(options: { since?: number; limit?: number } = {}): EventView[] {
    const { since = 0, limit = 1_000 } = is.object({ since: is.count(), limit: is.integer(0, 1_000_000) })(
      options,
      'options',
    );
    return this.#instance.look((s) => s.events(since, limit).map(tellEvent));
  }

  /** The latest events that fit, the newest first. Many times faster than to look through `events()`. */
  lastEvents(query: EventQuery = {}): EventView[] {
    const {
      since = 0,
      until = MOST,
      limit = 1,
      server = 0,
      message = 0,
      a = 0,
      b = 0,
      kinds = [],
    } = eventQuery(query, 'query');
    if (a || b) shapes.server(a ? query.b : query.a, a ? 'query.b' : 'query.a');
    return this.#instance.look((s) =>
      s.lastEvents(since, until, limit, server, message, a, b, kinds.join(' ')).map(tellEvent),
    );
  }

  /** What clients asked for and were answered, in the order of their calls, from operation `since`. */
  history(options: { since?: number; limit?: number } = {}): OperationView[] {
    const { since = 0, limit = 1_000 } = is.object({ since: is.count(), limit: is.integer(0, 1_000_000) })(
      options,
      'options',
    );
    return this.#instance.look((s) => s.history(since, limit));
  }

  /** The chain of causes of an event, first cause first. */
  explain(event: EventRef): EventView[] {
    const id = shapes.id(eventId(event), 'eventId');
    return this.#instance.look((s) => s.explain(id).map(tellEvent));
  }

  /**
   * Throughput, latency, messages, syncs, sizes and downtime up to the present position: in total, and over time in windows of
   * `windowMs`, or longer ones if there would be too many. The run is repeated for that.
   */
  metrics(options: { windowMs?: number } = {}): MetricsReport {
    const { windowMs = 100 } = is.object({ windowMs: is.milliseconds })(options, 'options');
    return this.#instance.look((s) => s.metrics(windowMs));
  }

  violations(): ViolationView[] {
    return this.#instance.look((s) => s.violations().map(tellViolation));
  }

  /**
   * Elections, faults, commits and actions of the whole current branch, from event id `since`: to go on, pass the id of the last
   * marker that is known, plus one. Commits can be left out, of which there are as many as commands. At most `limit` of them, if
   * that is given: a long run has tens of thousands, and each takes some ten microseconds.
   */
  markers(options: { since?: number; commits?: boolean; limit?: number } = {}): Marker[] {
    const shape = { since: is.count(), commits: is.boolean, limit: is.count(1) };
    const { since = 0, commits = true, limit = MOST } = is.object(shape)(options, 'options');
    return this.#instance.look((s) => s.markers(since, commits, limit).map(tellMarker));
  }

  /** The event that decided the highest committed entry, up to the present position: the first commit of that index. */
  lastDecision(): EventView | null {
    const id = this.#instance.look((s) => s.lastDecision());
    return id === undefined ? null : (this.events({ since: id, limit: 1 })[0] ?? null);
  }

  /** When anybody committed on the whole current branch: the first time in each window of `windowMs`, however many there are. */
  commitTimes(windowMs: number): number[] {
    const length = is.milliseconds(windowMs, 'windowMs');
    return [...this.#instance.look((s) => s.commitTimes(length))];
  }

  /** What the scenario claims, as far as it has been decided. */
  expectations(): ExpectationView[] {
    return this.#instance.look((s) => s.expectations());
  }

  /**
   * All runs of the experiment: its own and those of its variants, each with the rule that it is about and without. Each
   * is a scenario for `fromScenario`.
   */
  runs(): Run[] {
    return this.#instance.look((s) => s.runs());
  }

  /** What did not go as the scenario says, for a person to read; empty if all went well. */
  problems(): string[] {
    return this.#instance.look((s) => [
      ...s.problems(),
      ...(s.mayNotBreak() ? s.violations().map((found) => tellViolation(found).text) : []),
    ]);
  }

  /** How many lines of the scenario's script are done. */
  scriptPosition(): number {
    return this.#instance.look((s) => s.scriptPosition());
  }

  /** How many of them were carried out: a script that went wrong is done at once. */
  linesCarriedOut(): number {
    return this.#instance.look((s) => s.linesCarriedOut());
  }

  /** What is run. Always the same object, which is only to be read: a script may have ten thousand lines. */
  get experiment(): Readonly<Scenario> {
    return this.#instance.scenario;
  }

  /** A copy of that, to be changed at will. */
  scenario(): Scenario {
    return JSON.parse(this.#instance.look((s) => s.writtenScenario()));
  }

  rules(): RuleView[] {
    return this.#instance.look((s) => s.rules());
  }

  /** 16 hexadecimal digits, equal to those of the native test at the same step. */
  stateHash(): string {
    return this.#instance.look((s) => s.stateHash());
  }

  traceHash(): string {
    return this.#instance.look((s) => s.traceHash());
  }

  /** The names of messages, roles and state in the words of the paper and in those of etcd. */
  vocabularies(): Vocabularies {
    return this.#instance.vocabularies;
  }

  /** The seed that makes this run; `null` only when the engine died before it could say. */
  get seed(): number | null {
    return this.#instance.seed;
  }

  // ---------------------------------------------------------------- keeping

  /** The whole run as JSON: configuration, script, what was done by hand, branches. */
  save(): string {
    return this.#instance.look((s) => s.save());
  }

  /**
   * The same in a time that hardly grows with the run: a long one comes as a file, most of which was written before. `revise` may
   * rename branches and leave some out.
   */
  pack(revise?: (outline: Outline) => Outline): Packed {
    if (revise !== undefined && typeof revise !== 'function') is.refuse('revise', { type: 'function' }, revise);
    if (this.#transcript.isLong) return this.#transcript.file(revise ?? ((outline) => outline));
    return revise ? JSON.stringify(revise(JSON.parse(this.save()))) : this.save();
  }

  /** What was done by hand on a branch since it left: at most `limit` actions, after the first `since`. */
  actions(branch: BranchRef, since = 0, limit = MOST): RecordedAction[] {
    const [id, first, most] = [
      shapes.id(branchId(branch), 'branch'),
      is.count()(since, 'since'),
      is.count()(limit, 'limit'),
    ];
    return JSON.parse(this.#instance.look((s) => s.actions(id, first, most)));
  }

  /**
   * The present branch, from its start to the present moment, in the format of another tool. A run that the format cannot
   * tell is refused. The page's shared workshop does it, which the first export loads.
   */
  async export(format: ExportFormat): Promise<string> {
    const recording = this.pack();
    const { Workshop } = await arriving(import('../workshop.js'));
    return Workshop.shared().export(recording, format);
  }

  /** The run as the hash of a URL. */
  async link(): Promise<string> {
    return encodeLink(this.pack());
  }

  /** Frees the engine's memory. Every later call throws `RaftError` with code `disposed`. */
  dispose(): void {
    this.#instance.dispose();
  }

  [Symbol.dispose](): void {
    this.dispose();
  }
}

export interface ClusterView {
  timeMs: number;
  step: number;
  headStep: number;
  branch: number;
  servers: ServerView[];
  messages: MessageView[];
}

/** Which messages `deliverAll()` delivers; a field that is left out matches any. */
export interface DeliveryOptions {
  kind?: KindName;
  from?: number;
  to?: number;
  /** Stops after this many messages; 10,000 by default. */
  limit?: number;
}

export interface DeliveryReport {
  delivered: number;
  /** Lost on a cut link, or dropped because the receiver is crashed. */
  lost: number;
  /** Matching messages that are still in flight: their receiver is paused, or `limit` was reached. */
  remaining: number;
}

/** Which events are looked for. */
export interface EventQuery {
  /** From this id on, and before that one. */
  since?: number;
  until?: number;
  /** How many; 1 unless it is given. */
  limit?: number;
  server?: number;
  message?: number;
  /** Both: about a message between these two servers, either way. */
  a?: number;
  b?: number;
  kinds?: readonly EventView['kind'][];
}

const eventQuery = is.object({
  since: is.count(),
  until: is.count(),
  limit: is.count(),
  server: shapes.server,
  message: is.count(1),
  a: shapes.server,
  b: shapes.server,
  kinds: is.list(is.oneOf(...Object.keys(SENTENCES)), 100),
});

function maxSteps(limit: { maxSteps?: number }): number {
  return is.object({ maxSteps: is.integer(0, MAX_STEPS) })(limit, 'options').maxSteps ?? DEFAULT_STEPS;
}
