// Repeats one step of a run in the debug build of the engine. The run itself is only read.

import { arriving } from '../engine/load.js';
import { replay } from '../engine/replay.js';
import { type Cluster, type EventView, RaftError, type Role } from '../engine.js';
import type { Glue, Simulation } from '../generated/glue.js';
import { withAsyncStack } from './async-stack.js';
import { debugModules } from './debug-module.js';
import { causeChain, type EventRef } from './history.js';
import { describeEvent, RaftEvent } from './values.js';

export interface SteppedInto {
  event: RaftEvent;
  /** The state hash of the debug engine after the step. It equals the cluster's at `event.step`. */
  stateHash: string;
}

/** The variables of a `raft_core::Node`. */
export interface NodeVariables {
  id: number;
  role: Role;
  currentTerm: number;
  votedFor: number | null;
  leader: number | null;
  commitIndex: number;
  lastApplied: number;
  /** The last 20 entries. */
  log: { index: number; term: number }[];
  votes: { server: number; granted: boolean }[];
  progress: { server: number; nextIndex: number; matchIndex: number }[];
}

/** The exports of raft-wasm/src/engine/debug.rs. */
interface DebugGlue extends Pick<Glue, 'Replaying'> {
  debugSelect(simulation: Simulation): void;
  debugMemory(): WebAssembly.Memory;
  debugStep(): string;
  debugNode(server: number): string | undefined;
}

/** Chrome shows 32 async frames. */
const MAX_CAUSES = 30;
const PAGE_BYTES = 65_536;

/** The step that is being repeated. Other code sees it only from a paused debugger. */
let current: { engine: DebugGlue; memory: WebAssembly.Memory; server: number | null } | null = null;

export async function stepInto(cluster: Cluster, ref: EventRef): Promise<SteppedInto> {
  const chain = causeChain(cluster, ref);
  const event = new RaftEvent(chain.at(-1) as EventView);
  if (event.step === 0) throw new RaftError('invalidArgument', `event ${event.id} happened before the first step`);
  const { engine, memory } = await prepare(cluster.save(), event.step - 1);
  const causes = chain.slice(0, -1).map((cause) => new RaftEvent(cause));
  const labels = chain.slice(-MAX_CAUSES).map(describeEvent);
  current = { engine, memory, server: event.server };
  try {
    return { event, stateHash: withAsyncStack(labels, () => repeatStep(engine, event, causes)) };
  } finally {
    current = null;
  }
}

function repeatStep(engine: DebugGlue, event: RaftEvent, causes: RaftEvent[]): string {
  console.info(`Stepping into step ${event.step}:`, { event, causes });
  // The next line executes the step. Open a file under raft-core/src (Ctrl+P or Cmd+P), set a breakpoint and resume.
  // Watch `raft.node()` to see the node's variables. The call stack lists the causes of the event.
  // biome-ignore lint/suspicious/noDebugger: pausing is the purpose of this function
  debugger;
  return engine.debugStep();
}

/** The node of a server, by default the one of the event. `undefined` outside `stepInto`, and for a server that is down. */
export function steppedNode(server?: number): NodeVariables | undefined {
  if (!current) return undefined;
  const { engine, memory } = current;
  // The paused step may be in the allocator, or have a frame above the stack pointer. This call must leave no trace.
  const saved = new Uint8Array(memory.buffer).slice();
  try {
    const json = engine.debugNode(server ?? current.server ?? 0);
    if (json === undefined) return undefined;
    const { id, role, currentTerm, votedFor, ...rest }: NodeVariables = JSON.parse(json);
    return { id, role, currentTerm, votedFor, ...rest };
  } catch {
    throw new RaftError('engineBusy', 'the node cannot be read at this instruction: step to the next line');
  } finally {
    new Uint8Array(memory.buffer).set(saved);
  }
}

/** An instance of the mapped module at a step of a recording. The replay runs in the unmapped one, where it hits no breakpoint. */
async function prepare(recording: string, step: number): Promise<{ engine: DebugGlue; memory: WebAssembly.Memory }> {
  // The modules first: their download can be tried again, but a browser remembers a failed import until the page is reloaded.
  const modules = await debugModules();
  const { createGlue } = await arriving(import('../generated/debug-glue.js'));
  const replayer = createGlue(modules.unmapped) as DebugGlue;
  const simulation = await replay(replayer.Replaying.create(false), recording);
  simulation.seek(step);
  replayer.debugSelect(simulation);

  const engine = createGlue(modules.mapped) as DebugGlue;
  const [source, memory] = [replayer.debugMemory(), engine.debugMemory()];
  memory.grow((source.buffer.byteLength - memory.buffer.byteLength) / PAGE_BYTES);
  new Uint8Array(memory.buffer).set(new Uint8Array(source.buffer));
  return { engine, memory };
}
