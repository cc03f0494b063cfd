// A copy of a run in the debug engine, which repeats each step after the run has executed it.
//
// The page keeps its own engine, because seeking and drawing also run code of raft-core and would hit breakpoints.

import { isErrorShape } from '../../engine/error.js';
import { arriving } from '../../engine/loading/load.js';
import { type Action, type Cluster, type EventView, RaftError } from '../../engine.js';
import type { Simulation } from '../../generated/glue.js';
import type { Frames } from '../reader/frames.js';
import { describeEvent } from '../values.js';
import { debugModules } from './debug-module.js';
import { type HandlerCall, parseCalls } from './handler-calls.js';
import { withDebugger } from './paused-step.js';
import { copyMemory, type DebugGlue } from './prepare-step.js';

export class Shadow {
  /** It has no source map, so it hits no breakpoint. It seeks, records actions, and tries each step first. */
  readonly #replayer: DebugGlue;
  /** It has the source map, and only ever executes the next step. */
  readonly #engine: DebugGlue;
  readonly #memory: WebAssembly.Memory;
  readonly #frames: Frames | null;
  #cluster: Cluster | undefined;
  #simulation: Simulation | undefined;
  /** The step at which both instances are. -1 if they may differ. */
  #step = -1;
  /** The last step that the replayer has recorded. */
  #headStep = 0;

  private constructor(replayer: DebugGlue, engine: DebugGlue, frames: Frames | null) {
    this.#replayer = replayer;
    this.#engine = engine;
    this.#memory = engine.debugMemory();
    this.#frames = frames;
    if (frames) frames.memory = this.#memory;
  }

  static async create(): Promise<Shadow> {
    const { mapped, unmapped, variables } = await debugModules();
    const [{ createGlue }, { Frames }] = await arriving(
      Promise.all([import('../../generated/debug-glue.js'), import('../reader/frames.js')]),
    );
    const frames = variables && new Frames(variables, { isLive: true });
    const [replayer, engine] = await Promise.all([createGlue(unmapped), createGlue(mapped, frames?.imports)]);
    return new Shadow(replayer as DebugGlue, engine as DebugGlue, frames);
  }

  /** Repeats the cluster's last step where breakpoints are hit. It reads the cluster only before it calls `onReady`. */
  repeat(cluster: Cluster, action: Action | undefined, onReady: () => void): void {
    const { step } = cluster.frame().header;
    // Another branch, or an action during a pause, shows as a different hash.
    if (cluster !== this.#cluster || !this.#tryStep(cluster, action)) {
      this.#load(cluster);
      if (!this.#tryStep(cluster))
        throw new RaftError(
          'internal',
          `the debug engine has another result at step ${step}: is it of another version?`,
        );
    }
    const calls = parseCalls(this.#replayer.debugCalls());
    const event = firstEventOf(cluster, step);
    const engine = this.#engine;
    const server = () => calls[engine.calls.value - 1]?.input.server ?? event?.server ?? calls[0]?.input.server ?? null;
    onReady();
    engine.calls.value = 0;
    this.#frames?.clear();
    const debugged = { engine, memory: this.#memory, frames: this.#frames, calls, server };
    withDebugger(debugged, [`Step ${step}: ${describeStep(calls, event)}`], engine.debugAdvance);
    this.#step = step;
  }

  /** The state hash and the trace hash of the instance that hits breakpoints. */
  hashes(): string {
    return this.#engine.debugHashes();
  }

  #load(cluster: Cluster): void {
    this.#simulation?.free();
    const replaying = this.#replayer.RecordingReplayer.create(false);
    replaying.append(cluster.save());
    this.#simulation = replaying.finish();
    this.#replayer.debugBorrow(this.#simulation);
    this.#cluster = cluster;
    this.#headStep = cluster.frame().header.headStep;
    this.#step = -1;
  }

  /** Moves the engine before the cluster's last step, and the replayer after it. Returns whether that agrees with the cluster. */
  #tryStep(cluster: Cluster, action?: Action): boolean {
    const { step, timeMs } = cluster.frame().header;
    const replayer = this.#replayer;
    if (action || this.#step !== step - 1) {
      if (!this.#seekBefore(step, timeMs, action)) return false;
      copyMemory(new Uint8Array(replayer.debugMemory().buffer), this.#memory);
    }
    this.#step = -1;
    replayer.tracing.value = 1;
    replayer.debugAdvance();
    replayer.tracing.value = 0;
    this.#headStep = Math.max(this.#headStep, step);
    return replayer.debugHashes() === `${cluster.stateHash()} ${cluster.traceHash()}`;
  }

  /** Makes `step` the replayer's next one. Returns `false` if it is on a branch where that is impossible. */
  #seekBefore(step: number, timeMs: number, action?: Action): boolean {
    const simulation = this.#simulation as Simulation;
    try {
      simulation.seek(Math.min(step - 1, this.#headStep));
      for (; this.#headStep < step - 1; this.#headStep++) simulation.step();
      if (!action) return true;
      // The action may come between two steps. If another step is due at that time, the replayer's clock is already there.
      if (simulation.advanceTo(timeMs, 1) > 0) simulation.seek(step - 1);
      simulation.act(action);
      simulation.seek(step - 1);
      this.#headStep = step;
      return true;
    } catch (error) {
      if (isErrorShape(error)) return false;
      throw error;
    }
  }
}

function firstEventOf(cluster: Cluster, step: number): EventView | undefined {
  return cluster.events({ since: cluster.at(step - 1).frame().header.events, limit: 1 })[0];
}

function describeStep(calls: HandlerCall[], event: EventView | undefined): string {
  const input = calls.find((call) => call.input.type !== 'tick')?.input;
  if (input?.kind === 'message') return `S${input.server} receives ${input.type} from S${input.from}`;
  if (input?.kind === 'timer') return `the ${input.type} timer of S${input.server} fires`;
  if (event) return describeEvent({ server: event.server ?? input?.server ?? null, text: event.text });
  return calls[0] ? `time passes at S${calls[0].input.server}` : 'no server has any input';
}
