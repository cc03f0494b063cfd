import { RaftError } from './engine/error.js';
import { errorFrom } from './engine/failure.js';
import type { ExportFormat } from './engine/formats/export.js';
import { refetch, type WasmSource, workshopModule } from './engine/loading/module.js';
import { engineError } from './engine/reasons.js';
import { type Connection, connect } from './engine/worker/connection.js';
import type {
  CheckProgress,
  Exploration,
  PlayProgress,
  Reply,
  SweepProgress,
  SweepSummary,
  TaskName,
  Tasks,
} from './engine/worker/protocol.js';
import * as shapes from './engine/worker/shapes.js';
import type {
  Diagnosis,
  ExplorerConfig,
  ExplorerProgress,
  FaultKind,
  HistoryCheck,
  HistoryReport,
  Level,
  LogsAnalysis,
  ParsedHistory,
  ParseProblem,
  PlayedScenario,
  ReplayReport,
  RuleName,
  Run,
  Scenario,
  ShrinkProgress,
  ShrunkFailure,
  Style,
} from './generated/workshop-glue.js';

export { LEVELS } from './engine/catalog/names.js';
export { RaftError } from './engine/error.js';
export { EXPORT_FORMATS, type ExportFormat } from './engine/formats/export.js';
export type { WasmSource } from './engine/loading/module.js';
export type {
  CheckProgress,
  Exploration,
  PlayProgress,
  SweepProgress,
  SweepResult,
  SweepSummary,
} from './engine/worker/protocol.js';
export { MODELS, STYLES } from './engine/worker/shapes.js';
export type {
  Bounds,
  Candidacy,
  CastVote,
  CounterexampleView as Counterexample,
  Diagnosis,
  DivergenceView as Divergence,
  ExplorerConfig,
  ExplorerProgress,
  HistoryReport,
  Impossibility,
  Leadership,
  Level,
  LineKind,
  LineReading,
  LogsAnalysis,
  LogsHistory,
  OperationLocation,
  Overwrite,
  ParsedHistory,
  ParsedOperation,
  PlayedScenario,
  Reachability,
  RecoveryFaults,
  ReplayReport,
  RuleName,
  Run,
  Scenario,
  ServerLog,
  Severity,
  ShrinkProgress,
  ShrunkFailure,
  SkippedKind,
  SkippedText,
  Style,
  Symptom,
  UndecidedReason,
  VoteReason,
} from './generated/workshop-glue.js';

/** Options that every task takes. */
export interface Hooks<Progress = never> {
  /** Called periodically, and once more before the task ends. */
  onProgress?: (progress: Progress) => void;
  /** Cancels the task. The promise rejects at once with the signal's reason. */
  signal?: AbortSignal;
}

/** The consistency level to check, and the search budget. */
export interface CheckOptions {
  /** One level. Default: all of them. */
  level?: Level;
  /** The maximum search steps per level. Default: 10,000,000, which takes some seconds. */
  budget?: number;
}

export interface LogsOptions {
  /** The maximum number of states that the search for a history visits. Default: 100,000. */
  budget?: number;
}

/** `RaftError.details` when `analyzeLogs` cannot read its text. Lines count from 1. */
export type LogsErrorDetails = { line: number; onlyComments?: true } & ParseProblem;

/** Overrides what a history file says or implies. */
export interface HistoryOptions {
  /** The value of every key before the first operation. By default that of the header, or `null`. */
  initial?: string | number | boolean | null;
  /** The data model of a key. Default: the header's, or inferred from the operations. */
  model?: (typeof shapes.MODELS)[number];
  /** A successful read of nil matches any value, as in Knossos. By default it says that the key is unset. */
  nilMatchesAny?: boolean;
}

/** The trials of a sweep. `seeds` is a count from 0, or a range that excludes its end. */
export interface SweepConfig {
  seeds: number | [first: number, end: number];
  /** The mix of faults; `swarm` by default. Every seed runs in every style. */
  style?: Style | Style[] | 'all';
  /** Rules that are switched off. */
  without?: RuleName[];
  /** Fixed fault rates, instead of those that each seed draws. */
  faultRates?: FaultRates;
  /** Coverage-guided fault injection: a seed reaches more situations, and takes several times as long. */
  guided?: boolean;
  /** A trial goes on after a violation until harm follows. It reports its worst problem, with a `diagnosis`. */
  diagnose?: boolean;
}

/** A fault whose rate can be set. */
export type RatedFaultKind = Exclude<FaultKind, 'reorder'>;

/**
 * Fault rates. An omitted rate is drawn from the seed, and 0 disables the fault. `drop` and `duplicate` are per 1,000
 * messages (0 to 1,000); the others are per simulated minute (0 to 6,000).
 */
export type FaultRates = Partial<Record<RatedFaultKind, number>>;

/** A failed trial: a `SweepResult`, plus the rules that were off. */
export interface FailedTrial {
  style: Style;
  seed: number;
  without?: RuleName[];
  /** The sweep's fixed fault rates, if it had any. */
  faultRates?: FaultRates;
  /** The same rates, under the key that a `SweepResult` stores them with. */
  dials?: FaultRates;
  guided?: boolean;
  /** If present, the trial is repeated with `diagnose`, and the result has a diagnosis too. */
  diagnosis?: Diagnosis;
}

/** A cluster, or a recording from `cluster.save()` or `cluster.pack()`. */
export type Recorded = string | Blob | { save(): string };

export interface WorkshopOptions extends WasmSource {
  /** `false` runs tasks on the calling thread, in short batches. Default: in a worker, if one can be started. */
  worker?: boolean;
}

const DEFAULT_STEPS = 1_000_000;
/** About 64 MB of tables. */
const DEFAULT_STATES = 1_000_000;
const DEFAULT_RUNS = 4_000;

/**
 * Long-running tools: consistency checks, exports, sweeps and the explorer. The first task loads the module and
 * starts a worker, which all tasks share. Invalid input rejects with a `RaftError` whose `details.path` or
 * `details.line` locates it.
 */
export class Workshop {
  static #shared: Workshop | undefined;
  readonly #options: WorkshopOptions;
  readonly #tasks = new Map<number, Task>();
  #connecting: Promise<Connection> | undefined;
  /** The connection, once it is open. */
  #open: Connection | undefined;
  #lastId = 0;
  #isDisposed = false;

  constructor(options: WorkshopOptions = {}) {
    this.#options = options;
  }

  /** Returns the instance that all clusters of a page share. */
  static shared(): Workshop {
    if (!Workshop.#shared || Workshop.#shared.#isDisposed) Workshop.#shared = new Workshop();
    return Workshop.#shared;
  }

  /**
   * Checks the client history of any store. The format is detected by content: `history-jsonl`, or Jepsen's `history.edn`,
   * `history.txt`, JSON or log. Violations and errors name the lines of the file.
   */
  async check(
    history: string | Blob,
    options: Level | (CheckOptions & HistoryOptions & Hooks<CheckProgress>) = {},
  ): Promise<HistoryReport> {
    const [rest, hooks] = split(options);
    return this.#run('check', shapes.checkingHistory(history, rest), hooks);
  }

  /** The operations of a file that `check` accepts, with the ids by which its report refers to them. */
  async readHistory(history: string | Blob, options: HistoryOptions & Hooks = {}): Promise<ParsedHistory> {
    const [rest, hooks] = split(options);
    return this.#run('readHistory', shapes.readingHistory(history, rest), hooks);
  }

  /** Checks the client history of a run of any design, up to its current position. */
  async checkRun(
    recording: Recorded,
    options: Level | (CheckOptions & Hooks<CheckProgress>) = {},
  ): Promise<HistoryReport> {
    const [rest, hooks] = split(options);
    return this.#run('checkRun', { recording: saved(recording), ...shapes.checkOptions(rest) }, hooks);
  }

  /**
   * Checks each answer that the clients of a run got, up to its current position.
   * @internal
   */
  async checkAnswers(recording: Recorded): Promise<HistoryCheck> {
    return this.#run('checkAnswers', { recording: saved(recording) }, {});
  }

  /**
   * Exports the current branch of a run, from its start to its current step, for another tool. It rejects if the format
   * cannot represent the run.
   */
  async export(recording: Recorded, format: ExportFormat, options: Hooks = {}): Promise<string> {
    return (await this.exportFile(recording, format, options)).text();
  }

  /** Like `export`, but returns a `Blob`, so that a long text does not pass through the main thread. */
  async exportFile(recording: Recorded, format: ExportFormat, options: Hooks = {}): Promise<Blob> {
    const hooks = only(options);
    return this.#run('export', { recording: saved(recording), format: shapes.format(format, 'format') }, hooks);
  }

  /** Replays a `trace-json` export and compares every event. */
  async replay(trace: string | Blob, options: Hooks = {}): Promise<ReplayReport> {
    return this.#run('replay', { trace: trace instanceof Blob ? trace : shapes.text(trace, 'trace') }, only(options));
  }

  /** Runs a scenario of any replication design to the end of its script. */
  async playScenario(
    scenario: string | Scenario,
    options: { maxSteps?: number } & Hooks<PlayProgress> = {},
  ): Promise<PlayedScenario> {
    const [rest, hooks] = split(options);
    const { maxSteps = DEFAULT_STEPS } = shapes.playing(rest, 'options');
    return this.#run('play', { scenario: shapes.document(scenario, 'scenario'), maxSteps }, hooks);
  }

  /** Lists a scenario and its variants, each with its rule on and off. */
  async runs(scenario: string | Scenario, options: Hooks = {}): Promise<Run[]> {
    return this.#run('runs', { scenario: shapes.document(scenario, 'scenario') }, only(options));
  }

  /** Runs one cluster per seed under random faults. */
  async sweep(config: SweepConfig, options: Hooks<SweepProgress> = {}): Promise<SweepSummary> {
    const hooks = only(options);
    const {
      seeds,
      style = ['swarm'],
      without = [],
      faultRates = '{}',
      guided = false,
      diagnose = false,
    } = shapes.sweep(config, 'config');
    return this.#run('sweep', { seeds: seeds ?? [0, 0], styles: style, without, faultRates, guided, diagnose }, hooks);
  }

  /** Removes from a failed trial every action that the failure does not need. */
  async shrink(trial: FailedTrial, options: { maxRuns?: number } & Hooks<ShrinkProgress> = {}): Promise<ShrunkFailure> {
    const [rest, hooks] = split(options);
    const { style = 'swarm', seed = 0, without = [], faultRates = '{}', guided = false } = shapes.failedTrial(trial);
    const { maxRuns = DEFAULT_RUNS } = shapes.shrinking(rest, 'options');
    const diagnose = trial.diagnosis !== undefined;
    return this.#run('shrink', { style, seed, without, faultRates, guided, diagnose, maxRuns }, hooks);
  }

  /**
   * Visits every state that a small cluster can reach, and finds the shortest path to a violation. `maxStates` limits
   * the memory, as `bounds.states` does. Default: 1,000,000.
   */
  async explore(
    config: string | ExplorerConfig,
    options: { maxStates?: number } & Hooks<ExplorerProgress> = {},
  ): Promise<Exploration> {
    const [rest, hooks] = split(options);
    const { maxStates = DEFAULT_STATES } = shapes.exploring(rest, 'options');
    return this.#run('explore', { config: shapes.document(config, 'config'), maxStates }, hooks);
  }

  /**
   * Analyzes logs given as the term of each entry, one server per line (`S1: 1 1 2`): who can win an election, which entries
   * survive, and whether Raft can produce them. Unreadable text rejects with `invalidArgument` and `LogsErrorDetails`.
   */
  async analyzeLogs(text: string, options: LogsOptions & Hooks = {}): Promise<LogsAnalysis> {
    const [rest, hooks] = split(options);
    const { budget } = shapes.analyzing(rest, 'options');
    return this.#run('logs', { text: shapes.text(text, 'text'), budget }, hooks);
  }

  /** Stops the worker. Pending and later calls reject with code `disposed`. */
  dispose(): void {
    this.#isDisposed = true;
    this.#disconnect();
    for (const id of [...this.#tasks.keys()]) this.#end(id)?.reject(disposed());
  }

  [Symbol.dispose](): void {
    this.dispose();
  }

  #run<T extends TaskName>(
    task: T,
    args: Tasks[T]['args'],
    { onProgress, signal }: Hooks<Tasks[T]['progress']>,
  ): Promise<Tasks[T]['result']> {
    if (this.#isDisposed) throw disposed();
    signal?.throwIfAborted();
    const id = ++this.#lastId;
    return new Promise((resolve, reject) => {
      const abort = () => {
        this.#end(id);
        this.#cancel(id);
        reject(signal?.reason);
      };
      signal?.addEventListener('abort', abort);
      this.#tasks.set(id, {
        resolve: resolve as (result: unknown) => void,
        reject,
        onProgress: onProgress as ((progress: unknown) => void) | undefined,
        end: () => signal?.removeEventListener('abort', abort),
      });
      this.#connecting ??= this.#connect();
      this.#connecting.then(
        (connection) => {
          // The types of a task and its arguments belong together, which the compiler cannot see through `T`.
          const request = { type: 'start', id, task, args } as Parameters<Connection['send']>[0];
          if (this.#tasks.has(id)) connection.send(request);
        },
        (error: unknown) => this.#end(id)?.reject(error),
      );
    });
  }

  async #connect(): Promise<Connection> {
    try {
      const module = await workshopModule(this.#options);
      const onReply = (reply: Reply) => {
        this.#receive(reply);
        if (reply.type !== 'failed' || reply.error.reason !== 'engineNotLoaded') return;
        // The module does not fit the worker's glue. The next task connects with the one that replaces it.
        refetch(module)?.catch(() => {});
        if (this.#tasks.size === 0) this.#disconnect();
      };
      const onBroken = (reason: string) => this.#break(reason);
      const connection = await connect(module, { onReply, onBroken }, this.#options.worker ?? true);
      if (this.#isDisposed) {
        connection.close();
        throw disposed();
      }
      this.#open = connection;
      return connection;
    } catch (error) {
      // A failed download may work the next time.
      this.#connecting = undefined;
      throw error;
    }
  }

  #receive(reply: Reply): void {
    if (reply.type === 'opened') return;
    if (reply.type === 'done') this.#end(reply.id)?.resolve(reply.result);
    if (reply.type === 'failed') this.#end(reply.id)?.reject(errorFrom(reply.error));
    if (reply.type !== 'progress') return;
    try {
      this.#tasks.get(reply.id)?.onProgress?.(reply.progress);
    } catch (error) {
      this.#end(reply.id)?.reject(error);
      this.#cancel(reply.id);
    }
  }

  /** A worker without other tasks is terminated, which stops it at once and frees its memory. */
  #cancel(id: number): void {
    if (this.#open?.isWorker && this.#tasks.size === 0) this.#disconnect();
    else this.#open?.send({ type: 'cancel', id });
  }

  #disconnect(): void {
    this.#open?.close();
    this.#open = undefined;
    this.#connecting = undefined;
  }

  #break(reason: string): void {
    this.#disconnect();
    const error = engineError('workshopStopped', { trap: reason }, { trap: reason });
    for (const id of [...this.#tasks.keys()]) this.#end(id)?.reject(error);
  }

  #end(id: number): Task | undefined {
    const task = this.#tasks.get(id);
    this.#tasks.delete(id);
    task?.end();
    return task;
  }
}

/** A pending call. */
interface Task {
  resolve: (result: unknown) => void;
  reject: (error: unknown) => void;
  onProgress: ((progress: unknown) => void) | undefined;
  /** Called when the call is settled or cancelled. */
  end: () => void;
}

function disposed(): RaftError {
  return engineError('workshopDisposed', {});
}

function saved(recording: Recorded): string | Blob {
  if (recording instanceof Blob) return recording;
  return shapes.text(typeof recording === 'object' ? recording?.save?.() : recording, 'recording');
}

/** The hooks among the options, and the others. */
function split<P>(options: string | Hooks<P>): [unknown, Hooks<P>] {
  if (typeof options !== 'object' || options === null) return [options, {}];
  const { onProgress, signal, ...rest } = options;
  if (onProgress !== undefined && typeof onProgress !== 'function') throw wrong('onProgress', 'a function');
  if (signal !== undefined && !(signal instanceof AbortSignal)) throw wrong('signal', 'an AbortSignal');
  return [rest, { ...(onProgress && { onProgress }), ...(signal && { signal }) }];
}

/** The hooks where there are no other options. */
function only<P>(options: Hooks<P>): Hooks<P> {
  const [rest, hooks] = split(options);
  shapes.nothing(rest, 'options');
  return hooks;
}

function wrong(name: string, wanted: string): RaftError {
  return new RaftError('invalidArgument', `options.${name} must be ${wanted}`, { path: `options.${name}` });
}
