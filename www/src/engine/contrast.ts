import type {
  Action,
  Condition,
  ContrastEventView,
  ContrastSimulation,
  ContrastView,
  Glue,
  MetricsReport,
  OperationView,
  QuorumsView,
  Scenario,
} from '../generated/workshop-glue.js';
import * as is from './arguments.js';
import type { RecordedCall } from './error.js';
import { ALL_EVENTS } from './last-events.js';
import { Cursor, creationError, engineOf, type InstanceState } from './loading/cursor.js';
import { arriving, instantiate, instantiateOrRefetch, type WasmSource, workshopModule } from './loading/module.js';

/**
 * The instance of the workshop module that a cluster shares with its copies, or a new one after a panic. Chromium has room for
 * only about 120 instances.
 */
type SharedInstance = () => InstanceState & { glue: Glue };

/**
 * A cluster of a baseline design (one that is not Raft), with a timeline. It has the parts of `Cluster` that apply to it.
 *
 * Its engine is in the workshop module. It runs on the main thread, because its runs are short. After `dispose()` or a panic,
 * its calls throw the same `RaftError` as those of `Cluster`. A panic also stops its copies from `fresh()`, because they share
 * its memory. Other clusters are not affected, and `fresh()` still works.
 */
export class ContrastCluster {
  readonly scenario: Scenario;
  readonly #sharedInstance: SharedInstance;
  readonly #cursor: Cursor<ContrastSimulation>;
  readonly #reader: Cursor<ContrastSimulation>;
  /** The latest view, and the cursor's version at which it was read. */
  #cached: { view: ContrastView; version: number } | undefined;
  #isModified = false;

  private constructor(sharedInstance: SharedInstance, scenario: Scenario) {
    const json = is.json(scenario, 'scenario');
    const creation: RecordedCall = ['fromScenario', json];
    this.#sharedInstance = sharedInstance;
    const instance = sharedInstance();
    try {
      const simulation = instance.glue.ContrastSimulation.fromScenario(json);
      this.scenario = simulation.scenario();
      const engine = engineOf(simulation, creation, this.scenario.cluster.seed ?? null, instance);
      this.#cursor = new Cursor(engine);
      this.#reader = new Cursor(engine, { isReader: true });
    } catch (error) {
      throw creationError(error, creation, instance);
    }
  }

  static async fromScenario(scenario: Scenario, source: WasmSource = {}): Promise<ContrastCluster> {
    return new ContrastCluster(await loadModule(source), scenario);
  }

  /** A scenario, then its variants, each as a complete scenario with its own title. */
  static async variants(json: string, source: WasmSource = {}): Promise<Scenario[]> {
    const { glue } = (await loadModule(source))();
    try {
      const runs = glue.scenarioRuns(json);
      const { variants = [] } = JSON.parse(json) as Scenario;
      return runs.map(({ scenario }, i) => ({ ...scenario, title: variants[i - 1]?.title ?? scenario.title }));
    } catch (error) {
      throw creationError(error, ['variants', json]);
    }
  }

  /** A new cluster at the start of a scenario, by default the same one. */
  fresh(scenario = this.scenario): ContrastCluster {
    return new ContrastCluster(this.#sharedInstance, scenario);
  }

  /** Whether `act` has changed the run, so that it may differ from its scenario. */
  get isModified(): boolean {
    return this.#isModified;
  }

  /** The current state. */
  view(): ContrastView {
    return this.#cursor.look((s) => {
      const { version } = this.#cursor;
      if (this.#cached?.version !== version) this.#cached = { view: s.view(), version };
      return this.#cached.view;
    });
  }

  /**
   * The versions of the servers' copies, and the read and write sets of the latest requests.
   * @internal
   */
  quorums(): QuorumsView {
    return this.#cursor.look((s) => s.quorums());
  }

  /** The events up to the current step, starting at index `since`. */
  events(since = 0, limit = ALL_EVENTS): ContrastEventView[] {
    const [first, most] = [asNumber(since, 'since'), asNumber(limit, 'limit')];
    return this.#cursor.look((s) => s.events(first, most));
  }

  /** The client operations as of the current step, starting at index `since`. */
  history(since = 0, limit = ALL_EVENTS): OperationView[] {
    const [first, most] = [asNumber(since, 'since'), asNumber(limit, 'limit')];
    return this.#cursor.look((s) => s.history(first, most));
  }

  /** The metrics of the run so far. This replays the run, so do not call it in every frame. */
  metrics(windowMs = 100): MetricsReport {
    const length = asNumber(windowMs, 'windowMs');
    return this.#cursor.look((s) => s.metrics(length));
  }

  /**
   * Whether a condition holds at the current step.
   * @internal
   */
  holds(condition: Condition): boolean {
    const copy = asData(condition, 'condition');
    return this.#cursor.look((s) => s.holds(copy));
  }

  /** The latest recorded step at or before a simulated time. */
  stepAt(timeMs: number): number {
    const time = asNumber(timeMs, 'timeMs');
    return this.#cursor.look((s) => s.stepAt(time));
  }

  /**
   * Reads a recorded step of the current branch without moving the run.
   * @internal
   */
  readAt<T>(step: number, read: (state: ContrastState) => T): T {
    this.#reader.moveTo(step, this.view().branch);
    return this.#reader.look(read);
  }

  advanceTo(timeMs: number, maxSteps: number): number {
    return this.#cursor.advanceTo(asNumber(timeMs, 'timeMs'), asNumber(maxSteps, 'maxSteps'));
  }

  step(): boolean {
    return this.#cursor.change('step', [], (s) => s.step());
  }

  seek(step: number): void {
    const to = asNumber(step, 'step');
    this.#cursor.change('seek', [to], (s) => s.seek(to));
  }

  seekTime(timeMs: number): void {
    const time = asNumber(timeMs, 'timeMs');
    this.#cursor.change('seekTime', [time], (s) => s.seekTime(time));
  }

  /** Applies an action now. At a past step, this starts a new branch. */
  act(action: Action): void {
    const copy = asData(action, 'action');
    this.#cursor.change('act', [copy], (s) => {
      s.act(copy);
      this.#isModified = true;
    });
  }

  /** The run as JSON, for the workshop's consistency checkers and exports. */
  save(): string {
    return this.#cursor.look((s) => s.save());
  }

  /** Calls `listener` after each call that may have changed the run. Returns a function that removes it. */
  onChange(listener: () => void): () => void {
    return this.#cursor.onChange(listener);
  }

  /** Frees the engine's memory. A later call that needs the engine throws `RaftError` with code `disposed`. */
  dispose(): void {
    this.#cursor.free();
  }
}

/** What can be read of a baseline cluster at one step. */
export type ContrastState = Pick<ContrastSimulation, 'view' | 'quorums' | 'events' | 'history' | 'save'>;

async function loadModule(source: WasmSource): Promise<SharedInstance> {
  const code = arriving(import('../generated/workshop-glue.js'));
  const [{ createGlue }, compiled] = await Promise.all([code, workshopModule(source)]);
  const { glue, module } = await instantiateOrRefetch(createGlue, compiled);
  let instance: ReturnType<SharedInstance> = { glue };
  return () => {
    if (instance.panic) instance = { glue: instantiate(createGlue, module) };
    return instance;
  };
}

// These two convert an argument as the call into wasm would, so they accept more than the checks of `Cluster` do. They do it
// before the call, where a failed conversion would be taken for a panic.

function asNumber(value: number, path: string): number {
  try {
    return +value;
  } catch {
    return is.refuse(path, { type: 'number', min: 0, max: is.MAX_MS }, value);
  }
}

function asData<T>(value: T, path: string): T {
  try {
    return JSON.parse(JSON.stringify(value) ?? 'null');
  } catch {
    return is.refuse(path, { type: 'json' }, value);
  }
}
