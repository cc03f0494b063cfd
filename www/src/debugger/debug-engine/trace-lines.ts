// Repeats one step in the debug engine without a debugger, and notes each line that one server runs, with its variables.

import { type Cluster, type EventView, RaftError } from '../../engine.js';
import { causeChain, type EventRef } from '../history.js';
import type { FunctionInfo, Layout } from '../reader/table.js';
import type { HandlerCall } from './handler-calls.js';
import { prepareStep, type ReplayedStep, replayStep } from './prepare-step.js';
import type { Fields, Value } from './rust-value.js';

export { type Fields, kindOf, typeNameOf, type Value } from './rust-value.js';

export interface TracedLine {
  /** A key of `LineTrace.sources`, such as `raft-core/src/node/election.rs`. */
  file: string;
  /** From 1. */
  line: number;
  /** The short name of the function, such as `Node::handle_request_vote`. */
  name: string;
  /** The same for all lines of one call of a function. */
  call: number;
  /** 0 in a method that the simulator calls. */
  depth: number;
  /** The parameters and locals before the line runs, in the order of their declarations. */
  values: Record<string, Value>;
  /** The variables that own a struct or a container. A name that several variables share is left out. */
  owners: string[];
}

export interface LineTrace {
  /** What the event's server ran, from the event's input to the end of the step. Empty if it had no input. */
  lines: TracedLine[];
  /** Whether more lines ran than `lines` holds. */
  isCut: boolean;
  /** The text of each file. */
  sources: Record<string, string>;
}

const MAX_LINES = 3000;

/** The methods with which the simulator drives a node. It calls the others only to check and draw it. */
const DRIVING_METHODS = new Set(
  [
    ...['new', 'step', 'advance', 'campaign', 'fire_heartbeat', 'commit_by_present_rules'],
    ...['propose', 'propose_membership', 'read_index', 'transfer_leadership', 'compact', 'compact_keeping'],
    ...['drain_into', 'on_persisted', 'on_applied'],
  ].map((method) => `Node::${method}`),
);

interface TraceOptions {
  /** The default is the server that handles the event. An action can reach several. */
  server?: number | null;
  /** The byte that fills new frames. No value depends on it. */
  marker?: number;
}

export async function traceLines(cluster: Cluster, ref: EventRef, options: TraceOptions = {}): Promise<LineTrace> {
  const causes = causeChain(cluster, ref);
  const replayed = await replayStep(cluster.save(), causes.at(-1) as EventView);
  const lines: TracedLine[] = [];
  let isCut = false;
  await followLines(replayed, causes, options, (line) => {
    isCut = lines.length === MAX_LINES;
    if (!isCut) lines.push(line);
    return !isCut;
  });
  return { lines, isCut, sources: await replayed.modules.sources() };
}

/**
 * Reports each line that a server runs, from the input of the last of `causes` on, with its value of `Frames.refreshes`.
 * `onLine` returns whether to go on.
 */
export async function followLines(
  replayed: ReplayedStep,
  causes: EventView[],
  options: TraceOptions,
  onLine: (line: TracedLine, refresh: number) => boolean,
): Promise<void> {
  const event = causes.at(-1) as EventView;
  let last: TracedLine | undefined;
  /** The simulator's current call of raft-core. */
  let outermost = { call: -1, isTraced: false };
  const { engine, frames, calls, call } = await prepareStep(replayed, event, {
    module: 'unmapped',
    marker: options.marker,
    beforeHandler: () => () => {},
    onLine({ info, call, values }, file, line) {
      const depth = (frames?.stack.length ?? 1) - 1;
      const named = () => Object.fromEntries(info.names.map((name, slot) => [name, values[slot] ?? null]));
      if (depth === 0 && call !== outermost.call) outermost = { call, isTraced: isTraced(info.name, named()) };
      if (!outermost.isTraced || (last?.call === call && last.line === line)) return;
      const owners = ownersOf(info, frames?.table.types ?? []);
      last = { file, line, name: info.name, call, depth, values: named(), owners };
      if (!onLine(last, frames?.refreshes ?? 0)) engine.refreshing.value = 0;
    },
  });
  if (!frames)
    throw new RaftError('notReady', 'the debug engine with DWARF cannot trace lines: run npm start without --dwarf');
  const server = options.server ?? call?.input.server ?? event.server;
  const startsOnCopy = causes.some((cause) => cause.step === event.step && isTriedOnCopy(cause, calls));
  const firstCall = startsOnCopy ? 2 : call?.input.server === server ? numberOfInput(calls, call) : 0;

  function isTraced(name: string, { self, setup }: Fields): boolean {
    if (engine.calls.value < firstCall) return false;
    return DRIVING_METHODS.has(name) && ((self ?? setup) as Fields | null)?.id === server;
  }

  engine.refreshing.value = 1;
  engine.debugStep();
}

function ownersOf({ variables }: FunctionInfo, types: Layout[]): string[] {
  const owns = (type?: Layout) => type?.kind === 'struct' && (type.isCore || ['Vec', 'Arc'].includes(type.name));
  return variables
    .filter((one) => owns(types[one.type]) && !variables.some((other) => other !== one && other.name === one.name))
    .map(({ name }) => name);
}

/** Whether the step's first call only checks an action, on a copy of the node. */
const isTriedOnCopy = (event: EventView, [first, ...rest]: HandlerCall[]): boolean =>
  event.kind === 'acted' &&
  ['propose', 'snapshot'].includes(event.data.type) &&
  rest.some(({ input }) => input.type === first?.input.type);

/**
 * The number of the call that gave the node an input, from 1. A resumed server handles many inputs in one step.
 * A completion may follow from a restart, which is not among the calls, so it has 0.
 */
function numberOfInput(calls: HandlerCall[], call: HandlerCall): number {
  if (call.input.kind === 'completion') return 0;
  const belongsToIt = ({ input }: HandlerCall) =>
    // A timer that is due fires before the input. `Node::step` passes its message on to a handler.
    input.kind === 'timer'
      ? input.type !== 'tick'
      : input.kind === 'message' && JSON.stringify(input) === JSON.stringify(call.input);
  return calls.slice(0, calls.indexOf(call)).findLastIndex((earlier) => !belongsToIt(earlier)) + 2;
}
