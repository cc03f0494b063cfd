import type {
  Action,
  ContrastEventView,
  ContrastSimulation,
  ContrastView,
  Glue,
  MetricsReport,
  OperationView,
  Scenario,
} from '../generated/workshop-glue.js';
import * as is from './arguments.js';
import { isErrorShape, RaftError } from './error.js';
import { arriving, instantiate, type WasmSource, workshopModule } from './module.js';

/**
 * Servers that follow another design than Raft, with a timeline: what `Cluster` is for Raft, as far as they have the same.
 *
 * The engine of other designs is in the workshop; here it runs in the page itself, since its runs are short.
 */
export class ContrastCluster {
  readonly scenario: Scenario;
  readonly #simulation: ContrastSimulation;
  #view: ContrastView | null = null;

  private constructor(simulation: ContrastSimulation) {
    this.#simulation = simulation;
    this.scenario = simulation.scenario();
  }

  static async fromScenario(scenario: Scenario, source: WasmSource = {}): Promise<ContrastCluster> {
    const { ContrastSimulation: Simulation } = await engine(source);
    return guard(() => new ContrastCluster(Simulation.fromScenario(is.json(scenario, 'scenario'))));
  }

  /** An experiment and its variants, each as a scenario of its own, under its own title. */
  static async courses(json: string, source: WasmSource = {}): Promise<Scenario[]> {
    const { scenarioRuns } = await engine(source);
    const runs = guard(() => scenarioRuns(json));
    const { variants = [] } = JSON.parse(json) as Scenario;
    return runs.map(({ scenario }, i) => ({ ...scenario, title: variants[i - 1]?.title ?? scenario.title }));
  }

  /** The present moment. */
  view(): ContrastView {
    this.#view ??= this.#simulation.view();
    return this.#view;
  }

  /** What happened up to the present moment, from an event on. */
  events(since = 0, limit = 10_000): ContrastEventView[] {
    return guard(() => this.#simulation.events(since, limit));
  }

  /** What clients have asked for, as it is at the present moment, from an operation on. */
  history(since = 0, limit = 10_000): OperationView[] {
    return guard(() => this.#simulation.history(since, limit));
  }

  /** What the run has cost so far and what it gave. Repeats the run: not for every frame. */
  metrics(windowMs = 100): MetricsReport {
    return guard(() => this.#simulation.metrics(windowMs));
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

  /** Carries out an action now. In the past it opens a branch. */
  act(action: Action): void {
    this.#change(() => this.#simulation.act(action));
  }

  /** The run as JSON, for the workshop's judges and exports. */
  save(): string {
    return guard(() => this.#simulation.save());
  }

  dispose(): void {
    this.#simulation.free();
  }

  #change<T>(call: () => T): T {
    this.#view = null;
    return guard(call);
  }
}

async function engine(source: WasmSource): Promise<Glue> {
  const code = arriving(import('../generated/workshop-glue.js'));
  const [{ createGlue }, module] = await Promise.all([code, workshopModule(source)]);
  return instantiate(createGlue, module);
}

function guard<T>(call: () => T): T {
  try {
    return call();
  } catch (error) {
    throw isErrorShape(error) ? new RaftError(error.code, error.message, error.details) : error;
  }
}
