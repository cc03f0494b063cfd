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
import { isErrorShape } from './error.js';
import { errorFrom } from './failure.js';
import { arriving, instantiateOrRefetch, type WasmSource, workshopModule } from './loading/module.js';

/**
 * A cluster of a baseline design (one that is not Raft), with a timeline. It has the parts of `Cluster` that apply to it.
 *
 * Its engine is in the workshop module. It runs on the main thread, because its runs are short.
 */
export class ContrastCluster {
  readonly scenario: Scenario;
  readonly #glue: Glue;
  readonly #simulation: ContrastSimulation;
  readonly #listeners = new Set<() => void>();
  #view: ContrastView | null = null;
  #isModified = false;

  private constructor(glue: Glue, scenario: Scenario) {
    const json = is.json(scenario, 'scenario');
    this.#glue = glue;
    this.#simulation = guard(() => glue.ContrastSimulation.fromScenario(json));
    this.scenario = this.#simulation.scenario();
  }

  static async fromScenario(scenario: Scenario, source: WasmSource = {}): Promise<ContrastCluster> {
    return new ContrastCluster(await engine(source), scenario);
  }

  /** A scenario, then its variants, each as a complete scenario with its own title. */
  static async variants(json: string, source: WasmSource = {}): Promise<Scenario[]> {
    const { scenarioRuns } = await engine(source);
    const runs = guard(() => scenarioRuns(json));
    const { variants = [] } = JSON.parse(json) as Scenario;
    return runs.map(({ scenario }, i) => ({ ...scenario, title: variants[i - 1]?.title ?? scenario.title }));
  }

  /** A new cluster at the start of a scenario, by default the same one. */
  fresh(scenario = this.scenario): ContrastCluster {
    return new ContrastCluster(this.#glue, scenario);
  }

  /** Whether `act` has changed the run, so that it may differ from its scenario. */
  get isModified(): boolean {
    return this.#isModified;
  }

  /** The current state. */
  view(): ContrastView {
    this.#view ??= this.#simulation.view();
    return this.#view;
  }

  /**
   * The versions of the servers' copies, and the read and write sets of the latest requests.
   * @internal
   */
  quorums(): QuorumsView {
    return this.#simulation.quorums();
  }

  /** The events up to the current step, starting at index `since`. */
  events(since = 0, limit = 10_000): ContrastEventView[] {
    return guard(() => this.#simulation.events(since, limit));
  }

  /** The client operations as of the current step, starting at index `since`. */
  history(since = 0, limit = 10_000): OperationView[] {
    return guard(() => this.#simulation.history(since, limit));
  }

  /** The metrics of the run so far. This replays the run, so do not call it in every frame. */
  metrics(windowMs = 100): MetricsReport {
    return guard(() => this.#simulation.metrics(windowMs));
  }

  /**
   * Whether a condition holds at the current step.
   * @internal
   */
  holds(condition: Condition): boolean {
    return guard(() => this.#simulation.holds(condition));
  }

  /** The latest recorded step at or before a simulated time. */
  stepAt(timeMs: number): number {
    return guard(() => this.#simulation.stepAt(timeMs));
  }

  /**
   * Reads a recorded step of the current branch without moving the run.
   * @internal
   */
  readAt<T>(step: number, read: (state: ContrastState) => T): T {
    const { branch } = this.view();
    const simulation = this.#simulation;
    simulation.swapCursors();
    try {
      guard(() => simulation.switchBranch(branch, step));
      return guard(() => read(simulation));
    } finally {
      simulation.swapCursors();
    }
  }

  advanceTo(timeMs: number, maxSteps: number): number {
    return this.#change(() => this.#simulation.advanceTo(timeMs, maxSteps));
  }

  step(): boolean {
    return this.#change(() => this.#simulation.step());
  }

  seek(step: number): void {
    this.#change(() => this.#simulation.seek(step));
  }

  seekTime(timeMs: number): void {
    this.#change(() => this.#simulation.seekTime(timeMs));
  }

  /** Applies an action now. At a past step, this starts a new branch. */
  act(action: Action): void {
    this.#change(() => {
      this.#simulation.act(action);
      this.#isModified = true;
    });
  }

  /** The run as JSON, for the workshop's consistency checkers and exports. */
  save(): string {
    return guard(() => this.#simulation.save());
  }

  /** Calls `listener` after each call that may have changed the run. Returns a function that removes it. */
  onChange(listener: () => void): () => void {
    this.#listeners.add(listener);
    return () => void this.#listeners.delete(listener);
  }

  dispose(): void {
    this.#simulation.free();
  }

  #change<T>(call: () => T): T {
    this.#view = null;
    const result = guard(call);
    for (const listener of this.#listeners) listener();
    return result;
  }
}

/** What can be read of a baseline cluster at one step. */
export type ContrastState = Pick<ContrastSimulation, 'view' | 'quorums' | 'events' | 'history' | 'save'>;

async function engine(source: WasmSource): Promise<Glue> {
  const code = arriving(import('../generated/workshop-glue.js'));
  const [{ createGlue }, module] = await Promise.all([code, workshopModule(source)]);
  return (await instantiateOrRefetch(createGlue, module)).glue;
}

function guard<T>(call: () => T): T {
  try {
    return call();
  } catch (error) {
    throw isErrorShape(error) ? errorFrom(error) : error;
  }
}
