// Sets up an instance of the debug engine directly before the step of an event. The run itself is only read.

import { replay } from '../../engine/formats/replay.js';
import { arriving } from '../../engine/loading/load.js';
import { type EventView, RaftError } from '../../engine.js';
import type { Glue, Simulation } from '../../generated/glue.js';
import type { Frames, ReaderOptions } from '../reader/frames.js';
import { type DebugModules, debugModules } from './debug-module.js';
import { callOf, type HandlerCall, parseCalls } from './handler-calls.js';

/** The exports of raft-wasm/src/engine/debug/mod.rs, and the globals of instrument.rs and refresh.rs in tools/xtask. */
export interface DebugGlue extends Pick<Glue, 'RecordingReplayer'> {
  debugSelect(simulation: Simulation): void;
  debugBorrow(simulation: Simulation): void;
  debugMemory(): WebAssembly.Memory;
  debugStep(): string;
  debugAdvance(): void;
  debugHashes(): string;
  debugNode(server: number): string | undefined;
  debugCalls(): string;
  tracing: WebAssembly.Global;
  calls: WebAssembly.Global;
  pauseAt: WebAssembly.Global;
  refreshing: WebAssembly.Global;
  stopping: WebAssembly.Global;
}

/** A run that has been replayed up to a step. The step can be prepared from it several times. */
export interface ReplayedStep {
  modules: DebugModules;
  /** The engine's memory before the step. */
  before: Uint8Array;
  calls: HandlerCall[];
}

export interface PreparedStep {
  engine: DebugGlue;
  memory: WebAssembly.Memory;
  /** Every call of a handler that the step makes, in order. */
  calls: HandlerCall[];
  /** The one that belongs to the event. */
  call: HandlerCall | undefined;
  /** They follow the step while `engine.refreshing` is set. `null` if the engine has DWARF instead. */
  frames: Frames | null;
}

export interface StepOptions extends ReaderOptions {
  /** A debugger's breakpoints are hit only in the mapped module. */
  module: 'mapped' | 'unmapped';
  /** Gives the function that the engine calls directly before the handler of the event, and at `Frames.stop`. */
  beforeHandler(call: HandlerCall | undefined): () => void;
  afterHandler?(): void;
}

const PAGE_BYTES = 65_536;

/** Gives an instance the state of another one. */
export function copyMemory(bytes: Uint8Array, memory: WebAssembly.Memory): void {
  const missing = bytes.byteLength - memory.buffer.byteLength;
  if (missing > 0) memory.grow(missing / PAGE_BYTES);
  new Uint8Array(memory.buffer).set(bytes);
}

/** The replay runs in an instance of the unmapped module, where it hits no breakpoint. */
export async function replayStep(recording: string, event: Pick<EventView, 'id' | 'step'>): Promise<ReplayedStep> {
  if (event.step === 0) throw new RaftError('invalidArgument', `event ${event.id} happened before the first step`);
  // The modules first: their download can be tried again, but a browser remembers a failed import until the page is reloaded.
  const modules = await debugModules();
  const replayer = await instantiate(modules.unmapped);
  const simulation = await replay(replayer.RecordingReplayer.create(false), recording);
  simulation.seek(event.step - 1);
  replayer.debugSelect(simulation);
  const before = new Uint8Array(replayer.debugMemory().buffer).slice();

  replayer.tracing.value = 1;
  replayer.debugStep();
  return { modules, before, calls: parseCalls(replayer.debugCalls()) };
}

async function instantiate(module: WebAssembly.Module, hooks?: object): Promise<DebugGlue> {
  const { createGlue } = await arriving(import('../../generated/debug-glue.js'));
  return (await createGlue(module, hooks)) as DebugGlue;
}

export async function prepareStep(
  { modules, before, calls }: ReplayedStep,
  event: Pick<EventView, 'id' | 'kind'>,
  options: StepOptions,
): Promise<PreparedStep> {
  const call = callOf(calls, event);
  // Every visitor of the site downloads the console API, but only a debugged step needs the reader.
  const { Frames } = await arriving(import('../reader/frames.js'));
  const frames = modules.variables && new Frames(modules.variables, options);
  const hooks = { ...frames?.imports, pause: options.beforeHandler(call) };
  if (options.afterHandler) Object.assign(hooks, { handled: options.afterHandler });
  const engine = await instantiate(modules[options.module], hooks);
  const memory = engine.debugMemory();
  copyMemory(before, memory);
  if (frames) frames.memory = memory;
  if (call) engine.pauseAt.value = calls.indexOf(call) + 1;
  return { engine, memory, calls, call, frames };
}
