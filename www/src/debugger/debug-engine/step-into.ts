// Repeats one step of a run in the debug build of the engine. The run itself is only read.

import type { SourceAnchor } from '../../analysis/algorithm/anchors.js';
import { sourceOf } from '../../analysis/algorithm/source.js';
import type { Cluster, EventView, Role } from '../../engine.js';
import { stepIntoKey, stepOutKey } from '../../util/debugger-keys.js';
import { causeChain, type EventRef } from '../history.js';
import { canStepOutToRust, isFirefox } from '../probe.js';
import { pauseTimer } from '../reader/pause-timer.js';
import { describeLine, describePlace, linkTo } from '../source.js';
import { describeEvent, RaftEvent } from '../values.js';
import type { BeginPause } from './copied-pause.js';
import { decisionAt, findVisit } from './deciding-visit.js';
import type { NodeInput } from './handler-calls.js';
import { steppedInput, withDebugger } from './paused-step.js';
import { type DebugGlue, prepareStep, replayStep } from './prepare-step.js';

export interface StepIntoOptions {
  /**
   * Where the debugger pauses. `'handler'`, the default for an event, is before its handler. With `'line'`, Step out
   * leads to the line of Rust that decided the event, before it runs. Where that is impossible, `'line'` acts as `'handler'`.
   */
  at?: 'handler' | 'line';
}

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

/** Chrome shows 32 async frames. */
const MAX_CAUSES = 30;

const HINT = 'Play stops at breakpoints in Rust only after `await raft.debugRun()`.';

interface PauseOptions extends StepIntoOptions {
  /** A line that the step reaches. The default is the line that decided the event. */
  place?: SourceAnchor | undefined;
}

export interface PreparedPause {
  /** Whether the pause is at the line, and not before the handler. */
  isAtLine: boolean;
  /** Executes the step. If the line was asked for, `pauseTimer` then tells whether a debugger paused. */
  run(): SteppedInto;
}

export async function stepInto(
  cluster: Cluster,
  ref: EventRef,
  options: PauseOptions = {},
  drawPage?: () => void,
): Promise<SteppedInto> {
  const prepared = await preparePause(cluster, ref, options);
  drawPage?.();
  return prepared.run();
}

/** Prepares a pause in an event's step. It reads the cluster only before its first `await`, so the run may move on meanwhile. */
export async function preparePause(
  cluster: Cluster,
  ref: EventRef,
  { at, place }: PauseOptions,
): Promise<PreparedPause> {
  const chain = causeChain(cluster, ref);
  const event = new RaftEvent(chain.at(-1) as EventView);
  const source = place ? describeLine(sourceOf(place)) : describePlace(cluster, event);
  const decision = at === 'line' && canStepOutToRust() ? decisionAt(cluster, event, place) : null;
  const replayed = await replayStep(cluster.save(), event);
  const visit = decision && replayed.modules.variables ? await findVisit(replayed, decision) : undefined;
  const link = linkTo(source, replayed.modules.map);
  const causes = chain.slice(0, -1).map((cause) => new RaftEvent(cause));
  // The engine calls the result. A bound function adds no frame to step out of.
  const pauseWith = (input: NodeInput | undefined): (() => void) => {
    const begin: BeginPause = (...inScope) => beginPauseAtLine(engine, ...inScope, link);
    if (visit)
      return (replayed.modules.copiedPause ?? pauseAtLine).bind(null, begin, pauseTimer.stop, event, causes, source);
    const bound = pause.bind(null, event, causes, input, source, link);
    return at === 'line' ? pauseTimer.stoppedAfter(bound) : bound;
  };
  const step = await prepareStep(replayed, event, {
    module: 'mapped',
    isLive: true,
    beforeHandler: (call) => pauseWith(call?.input),
  });
  const { engine, call, frames } = step;
  if (visit && frames) {
    engine.pauseAt.value = 0;
    frames.stop = { refresh: visit.refresh, stopping: engine.stopping };
  }
  const labels = chain.slice(-MAX_CAUSES).map(describeEvent);
  const run = () => {
    if (!call && !visit) pauseWith(undefined)();
    return engine.debugStep();
  };
  const server = () => decision?.server ?? event.server;
  return {
    isAtLine: visit !== undefined,
    run: () => ({ event, stateHash: withDebugger({ ...step, server }, labels, run) }),
  };
}

/** Returns whether to pause. */
function beginPauseAtLine(
  { refreshing, stopping }: DebugGlue,
  event: RaftEvent,
  causes: RaftEvent[],
  source: string,
  link: string,
): boolean {
  // `raft.node()` also runs lines of Rust, and can be called from a breakpoint directly before this pause.
  if (!refreshing.value) return false;
  stopping.value = 0;
  const input = steppedInput();
  const advice = `Step out (${stepOutKey()}) to reach the line that decided.`;
  console.info('%s', `Stepping into step ${event.step}. ${advice}\nSource: ${link}\n${HINT}\n`, {
    event,
    causes,
    input,
    source,
  });
  pauseTimer.start();
  return true;
}

/** The user reads the last three parameters at the pause. raft_debug_pause.js has a copy of this function. */
function pauseAtLine(begin: BeginPause, end: () => void, event: RaftEvent, causes: RaftEvent[], source: string): void {
  if (!begin(event, causes, source)) return;
  // biome-ignore lint/suspicious/noDebugger: pausing is the purpose of this function
  debugger; // Press Step out
  // (Shift+F11, or Cmd+Shift+; on a Mac)
  // to reach the line of Rust that decided.
  end();
}

function pause(
  event: RaftEvent,
  causes: RaftEvent[],
  input: NodeInput | undefined,
  source: string,
  link: string,
): void {
  const advice = isFirefox()
    ? 'Firefox steps by instruction, but this console evaluates the variables of Rust. "Step through" in the Algorithm panel steps by line.'
    : `Step into (${stepIntoKey()}) two or three times to enter the handler.`;
  const next = input ? advice : 'No node gets any input in this step.';
  console.info('%s', `Stepping into step ${event.step}. ${next}\nSource: ${link}\n${HINT}\n`, {
    event,
    causes,
    input,
    source,
  });
  pauseTimer.start();
  // Press Step into (F11, or Cmd+; on a Mac) two or three times to enter the handler of `input`. Or open the line that `source`
  // names (Ctrl+P or Cmd+P), set a breakpoint and resume. Scope shows the variables of Rust.
  // The call stack ends with the causes of the event.
  // biome-ignore lint/suspicious/noDebugger: pausing is the purpose of this function
  debugger;
}
