import type { FrameLayout, Glue, Scenario, Simulation, Vocabularies } from '../../generated/glue.js';
import { createGlue } from '../../generated/glue.js';
import { refuse } from '../arguments.js';
import { isErrorShape, type PanicDetails, RaftError, type RecordedCall } from '../error.js';
import { errorFrom } from '../failure.js';
import { CallRecorder } from '../formats/recording.js';
import { Frame } from '../frame.js';
import { engineError } from '../reasons.js';
import { validateWith } from '../shapes.js';
import {
  arriving,
  engineModule,
  instantiate,
  instantiateOrRefetch,
  type WasmSource,
  workshopModule,
} from './module.js';

/** Where the engine of a cluster comes from. */
export interface EngineSource extends WasmSource {
  /**
   * Uses the larger engine that includes the consistency checkers, for `history` conditions. Scenarios and recordings
   * that need it select it automatically.
   */
  checkers?: boolean;
  /** Another name for `checkers`. */
  judges?: boolean;
  /** The wasm of that engine, if it is not beside the script. */
  workshop?: WasmSource['wasm'];
  /** @deprecated Has no effect: the engine is one module. */
  eager?: boolean;
}

/** Creates a simulation from the classes of either wasm module. */
type Make = (glue: Glue) => Simulation | Promise<Simulation>;

/** What the two cursors of a simulation share. */
interface Engine {
  simulation: Simulation | undefined;
  dead?: RaftError;
  /** Whether a call is inside wasm. Another call can then only come from the console of a paused debugger. */
  isBusy: boolean;
  /** Whether the simulation's second cursor is the one in use. */
  isSwapped: boolean;
  /** The reader that has moved the second cursor last. */
  lastReader?: Instance;
  readonly calls: CallRecorder;
  readonly layout: FrameLayout;
  readonly scenario: Scenario;
  readonly vocabularies: Vocabularies;
}

/** An instance of the compiled engine with one simulation. It records its calls, so that a panic can be reproduced. */
export class Instance {
  readonly #engine: Engine;
  readonly #isSecond: boolean;
  readonly #frame: Frame;
  /** Whether the frame was read before the last change. */
  #stale = true;
  /** Where a reader is. All readers share the second cursor, so each returns here if another has moved it. */
  #place: [step: number, branch: number] | undefined;
  readonly #listeners = new Set<() => void>();
  readonly scenario: Scenario;
  readonly vocabularies: Vocabularies;

  private constructor(engine: Engine, isSecond = false) {
    this.#engine = engine;
    this.#isSecond = isSecond;
    this.#frame = new Frame(engine.layout);
    this.vocabularies = engine.vocabularies;
    this.scenario = engine.scenario;
  }

  static async #of(glue: Glue, made: RecordedCall, make: Make): Promise<Instance> {
    const calls = new CallRecorder();
    calls.add(made);
    try {
      const simulation = await make(glue);
      const scenario = JSON.parse(simulation.writtenScenario());
      const layout = glue.Simulation.frameLayout();
      const vocabularies = glue.Simulation.vocabularies();
      return new Instance({ simulation, isBusy: false, isSwapped: false, calls, layout, scenario, vocabularies });
    } catch (error) {
      throw translate(error, calls, null);
    }
  }

  /** Creates a simulation in a new instance, of the module with the consistency checkers if it needs them. */
  static async make(source: EngineSource, made: RecordedCall, make: Make): Promise<Instance> {
    if (typeof source !== 'object' || source === null) refuse('source', { type: 'object' }, source);
    if (!(source.checkers ?? source.judges)) {
      const { glue, module } = await instantiateOrRefetch(createGlue, await engineModule(source));
      validateWith(() => instantiate(createGlue, module));
      try {
        return await Instance.#of(glue, made, make);
      } catch (error) {
        if (!(error instanceof RaftError && error.code === 'needsJudges')) throw error;
      }
    }
    const { createGlue: createWorkshop } = await arriving(import('../../generated/workshop-glue.js'));
    const { glue, module } = await instantiateOrRefetch(
      createWorkshop,
      await workshopModule({ wasm: source.workshop }),
    );
    validateWith(() => instantiate(createWorkshop, module));
    return Instance.#of(glue, made, make);
  }

  /** The seed of this run; `null` only if the engine panicked before reporting it. */
  get seed(): number | null {
    return this.scenario.cluster.seed ?? null;
  }

  /** The same simulation, seen through its second cursor. */
  secondCursor(): Instance {
    return new Instance(this.#engine, true);
  }

  /** Moves a reader, which is an instance from `secondCursor`. */
  moveTo(step: number, branch: number): void {
    this.#engine.lastReader = this;
    this.change('at', [step, branch], (simulation) => simulation.switchBranch(branch, step));
    this.#place = [step, branch];
  }

  /** The data that is drawn in every frame. */
  read(simulation: Simulation): Frame {
    if (this.#stale) this.#frame.decode(simulation.frame());
    this.#stale = false;
    return this.#frame;
  }

  change<T>(method: string, args: unknown[], call: (simulation: Simulation) => T): T {
    const result = this.#change([method, ...args], call);
    this.#notify();
    return result;
  }

  /** Calls `listener` after every change, until the returned function is called. */
  onChange(listener: () => void): () => void {
    this.#listeners.add(listener);
    return () => void this.#listeners.delete(listener);
  }

  /** Executes every step that is due up to a time, at most `max`. */
  advanceTo(timeMs: number, max: number): number {
    const steps = this.#change(['advanceTo', timeMs, max], (simulation) => simulation.advanceTo(timeMs, max));
    this.#engine.calls.advanced(steps, max);
    this.#notify();
    return steps;
  }

  look<T>(call: (simulation: Simulation) => T): T {
    const simulation = this.#usable();
    if (this.#place && this.#engine.lastReader !== this) this.moveTo(...this.#place);
    this.#engine.isBusy = true;
    try {
      if (this.#engine.isSwapped !== this.#isSecond) simulation.swapCursors();
      this.#engine.isSwapped = this.#isSecond;
      return call(simulation);
    } catch (error) {
      throw this.#translate(error);
    } finally {
      this.#engine.isBusy = false;
    }
  }

  /** Drops the whole instance with its memory, which is faster than freeing a long run object by object. */
  dispose(): void {
    // This tells the glue not to do that later, either.
    (this.#engine.simulation as { __destroy_into_raw?(): void } | undefined)?.__destroy_into_raw?.();
    this.#engine.simulation = undefined;
    this.#listeners.clear();
  }

  #usable(): Simulation {
    if (this.#engine.dead) throw this.#engine.dead;
    if (!this.#engine.simulation) throw engineError('clusterDisposed', {});
    // Even a call that only reads would overwrite the top of the paused call's stack.
    if (this.#engine.isBusy) throw engineError('engineBusy', {});
    return this.#engine.simulation;
  }

  #change<T>(recorded: RecordedCall, call: (simulation: Simulation) => T): T {
    this.#usable();
    this.#engine.calls.add(recorded);
    try {
      return this.look(call);
    } finally {
      this.#stale = true;
    }
  }

  #notify(): void {
    for (const listener of this.#listeners) listener();
  }

  #translate(error: unknown): RaftError {
    const known = translate(error, this.#engine.calls, this.seed);
    if (known.code === 'panic') this.#engine.dead = known;
    return known;
  }
}

/** Anything but the error shape of the Rust side means that the instance can no longer be trusted. */
function translate(error: unknown, calls: CallRecorder, seed: number | null): RaftError {
  if (error instanceof RaftError) return error;
  if (isErrorShape(error)) return errorFrom(error);
  const trap = error instanceof Error ? `${error.name}: ${error.message}` : String(error);
  const details: PanicDetails = { seed, ...calls.report(), trap };
  return engineError('enginePanicked', { trap }, details);
}
