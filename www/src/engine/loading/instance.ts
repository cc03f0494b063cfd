import type { FrameLayout, Glue, Scenario, Simulation, Vocabularies } from '../../generated/glue.js';
import { createGlue } from '../../generated/glue.js';
import { validateWith } from '../argument-checks.js';
import * as is from '../arguments.js';
import { RaftError, type RecordedCall } from '../error.js';
import { Frame } from '../frame.js';
import { Cursor, creationError, type Engine, engineOf } from './cursor.js';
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
  /** The wasm of that engine, if it is not beside the script. */
  workshop?: WasmSource['wasm'];
}

/** The loader reports a module that is wrong. */
const anyModule: is.Check<unknown> = (value) => value;
const engineSource = is.object({ wasm: anyModule, checkers: is.boolean, workshop: anyModule });

/** Creates a simulation from the classes of either wasm module. */
type Make = (glue: Glue) => Simulation | Promise<Simulation>;

/** A simulation of Raft, with what is read from it only once. */
interface RaftEngine extends Engine<Simulation> {
  readonly layout: FrameLayout;
  readonly scenario: Scenario;
  readonly vocabularies: Vocabularies;
}

/** An instance of the compiled engine with one simulation of Raft, and its frame. */
export class Instance extends Cursor<Simulation> {
  readonly #engine: RaftEngine;
  readonly #frame: Frame;
  /** The `version` at which the frame was read. */
  #frameVersion: number | undefined;
  readonly scenario: Scenario;
  readonly vocabularies: Vocabularies;

  private constructor(engine: RaftEngine, options?: { isReader: boolean }) {
    super(engine, options);
    this.#engine = engine;
    this.#frame = new Frame(engine.layout);
    this.vocabularies = engine.vocabularies;
    this.scenario = engine.scenario;
  }

  static async #of(glue: Glue, made: RecordedCall, make: Make): Promise<Instance> {
    try {
      const simulation = await make(glue);
      const scenario: Scenario = JSON.parse(simulation.writtenScenario());
      const engine = engineOf(simulation, made, scenario.cluster.seed ?? null);
      const layout = glue.Simulation.frameLayout();
      const vocabularies = glue.Simulation.vocabularies();
      return new Instance({ ...engine, layout, scenario, vocabularies });
    } catch (error) {
      throw creationError(error, made);
    }
  }

  /** Creates a simulation in a new instance, of the module with the consistency checkers if it needs them. */
  static async make(source: EngineSource, made: RecordedCall, make: Make): Promise<Instance> {
    if (!engineSource(source, 'source').checkers) {
      const { glue, module } = await instantiateOrRefetch(createGlue, await engineModule(source));
      validateWith(() => instantiate(createGlue, module));
      try {
        return await Instance.#of(glue, made, make);
      } catch (error) {
        if (!(error instanceof RaftError && error.code === 'needsCheckers')) throw error;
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
    return this.#engine.seed;
  }

  /** The same simulation, seen through its second cursor. */
  secondCursor(): Instance {
    return new Instance(this.#engine, { isReader: true });
  }

  /** The data that is drawn in every frame. */
  read(simulation: Simulation): Frame {
    if (this.#frameVersion !== this.version) this.#frame.decode(simulation.frame());
    this.#frameVersion = this.version;
    return this.#frame;
  }
}
