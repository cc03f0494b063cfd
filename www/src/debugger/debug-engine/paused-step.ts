// What a paused debugger can read of the step that the debug engine is executing.

import { RaftError } from '../../engine.js';
import { withAsyncStack } from '../async-stack.js';
import { noteRead } from '../reader/condition-hint.js';
import { withRustGlobals } from '../reader/globals.js';
import type { NodeInput } from './handler-calls.js';
import type { PreparedStep } from './prepare-step.js';
import type { NodeVariables } from './step-into.js';

interface DebuggedStep extends Omit<PreparedStep, 'call'> {
  /** The server that `raft.node()` reads by default. */
  server(): number | null;
  hasWarned?: boolean;
}

/** The step that is being repeated. Other code sees it only from a paused debugger. */
let current: DebuggedStep | null = null;

/** Whether the debug engine is in a step, so that the caller is the console of a paused debugger. */
export const isPaused = (): boolean => current !== null;

/** Warns that the caller's steps hit no breakpoint in Rust: for each call of the console, and otherwise once in a paused step. */
export function warnIfPaused({ isNewCall = false } = {}): void {
  if (!current || (current.hasWarned && !isNewCall)) return;
  current.hasWarned = true;
  console.warn(
    'The debugger is paused, so this call skips every breakpoint in Rust. To stop in it, resume (F8) first.',
  );
}

/** The engine instances that have warned. A run with breakpoints has one instance for all its steps, and each other pause has its own. */
const warnedOfClashes = new WeakSet<DebuggedStep['engine']>();

function warnOfClashes({ engine }: DebuggedStep, names: readonly string[]): void {
  if (warnedOfClashes.has(engine)) return;
  warnedOfClashes.add(engine);
  const describe = (name: string): string =>
    `\`${name}\` is a variable of this page. For that of Rust, use \`$${name}.value\`, also in a condition.`;
  console.warn('%s', names.map(describe).join('\n'));
}

/** Calls `run`, which executes the step, with the variables of Rust in reach and with `labels` below its call stack. */
export function withDebugger<T>(step: DebuggedStep, labels: readonly string[], run: () => T): T {
  current = step;
  step.engine.refreshing.value = 1;
  try {
    // A bound function adds no frame between the labels.
    const labelled = (withAsyncStack<T>).bind(null, labels, run);
    return step.frames ? withRustGlobals(step.frames, labelled, (names) => warnOfClashes(step, names)) : labelled();
  } finally {
    step.engine.refreshing.value = 0; // The step's Rust code has ended.
    // Stepping on does not return to Rust. To get back, resume (F8),
    // and repeat your call in the console, or press "Debug this" again.
    // Then press Step into (F11), not Step over, at `settle(node)`.
    current = null;
  }
}

/** What the node is handling at the paused instruction. `undefined` if no node has had any input in this step. */
export function steppedInput(): NodeInput | undefined {
  if (!current) {
    const remedy =
      'open the developer tools, then press "Debug this" beside an event or call raft.stepInto(event) or raft.debugRun()';
    throw new RaftError('notReady', `there is an input only while a step is paused: ${remedy}`);
  }
  noteRead('raft.input');
  const inputs = current.calls.slice(0, current.engine.calls.value).map(({ input }) => input);
  const last = inputs.at(-1);
  // The simulator advances a node's clock between an input and the work that follows from it.
  return inputs.findLast(({ server, type }) => server === last?.server && type !== 'tick') ?? last;
}

/** The node of a server, by default the one of the event. `undefined` outside a debugged step, and for a server that is down. */
export function steppedNode(server?: number): NodeVariables | undefined {
  if (!current) return undefined;
  noteRead('raft.node');
  const { engine, memory } = current;
  // Saves the memory to restore it after this call: the paused step may be in the allocator, or have a frame above the stack pointer.
  const saved = new Uint8Array(memory.buffer).slice();
  engine.refreshing.value = 0;
  try {
    const json = engine.debugNode(server ?? current.server() ?? 0);
    if (json === undefined) return undefined;
    const { id, role, currentTerm, votedFor, ...rest }: NodeVariables = JSON.parse(json);
    return { id, role, currentTerm, votedFor, ...rest };
  } catch {
    throw new RaftError('engineBusy', 'the node cannot be read at this instruction: step to the next line');
  } finally {
    new Uint8Array(memory.buffer).set(saved);
    engine.refreshing.value = 1;
  }
}
