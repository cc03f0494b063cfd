import type { BreakWhen } from '../analysis/events/breakpoints.js';
import { refuse } from '../engine/arguments.js';
import { type Cluster, type Condition, type EventView, RaftError } from '../engine.js';
import type { Breakpoints } from '../store/breakpoints/breakpoints.js';
import { atStep } from './history.js';
import { ClusterState, RaftEvent } from './values.js';

type Predicate = (event: RaftEvent, cluster: Cluster) => unknown;

/** What to stop at. Everything that is given must be true. */
export interface BreakOn extends Omit<BreakWhen, 'while'> {
  /** A test of the event, or a condition on the cluster right after it. A condition alone stops when it becomes true. */
  when?: Predicate | Condition;
}

const KEYS = ['kind', 'server', 'term', 'index', 'message', 'invariant', 'when', 'skip'];
const IN_RUST = 'To stop at a line of Rust, call `await raft.debugRun()` and set a breakpoint in the Sources tab';

/** Adds a breakpoint that calls `drawPage` and then pauses the debugger. Returns its id. */
export function breakOn(breakpoints: Breakpoints, options: BreakOn, drawPage: () => void): number {
  if (typeof options !== 'object' || options === null) refuse('breakpoint', { type: 'object' }, options);
  // `while` is the panel's name for a condition, and works here too.
  const unknown = Object.keys(options).find((key) => !KEYS.includes(key) && key !== 'while');
  try {
    if (unknown) refuse(`when.${unknown}`, { type: 'leftOut', known: KEYS }, Reflect.get(options, unknown), unknown);
    return add(breakpoints, options, drawPage);
  } catch (error) {
    if (!(error instanceof RaftError)) throw error;
    // The panel calls all options `when`, which here is only one of them.
    const message = error.message.replace(/^when\b/, 'options');
    throw new RaftError(error.code, unknown ? `${message}\n${IN_RUST}` : message, error.details, error);
  }
}

function add(breakpoints: Breakpoints, { when, ...rest }: BreakOn, drawPage: () => void): number {
  const onHit = pauseAtHit.bind(null, drawPage);
  if (typeof when === 'function') return breakpoints.add(rest, 0, { test: guarded(when), onHit });
  return breakpoints.add(when === undefined ? rest : { ...rest, while: when }, 0, { onHit });
}

/** A predicate that throws must not end the run: the error is logged and the breakpoint stops. */
function guarded(predicate: Predicate): (event: EventView, cluster: Cluster) => boolean {
  return (event, cluster) => {
    try {
      return Boolean(predicate(new RaftEvent(event), cluster));
    } catch (error) {
      console.error('The `when` of a breakpoint threw:', error);
      return true;
    }
  };
}

function pauseAtHit(drawPage: () => void, view: EventView | null, cluster: Cluster): void {
  const after = new ClusterState(cluster);
  const before = atStep(cluster, after.step - 1, () => new ClusterState(cluster));
  const causes = view ? cluster.explain(view.id).slice(0, -1) : [];
  drawPage();
  pause(
    view && new RaftEvent(view),
    causes.map((cause) => new RaftEvent(cause)),
    before,
    after,
  );
}

/** vite.config.ts keeps the names of these parameters. */
function pause(event: RaftEvent | null, causes: RaftEvent[], before: ClusterState, after: ClusterState): void {
  console.info(`Breakpoint at step ${after.step}:`, { event, causes, before, after });
  // A Raft breakpoint was hit. `event`, `causes`, `before` and `after` are in scope.
  // biome-ignore lint/suspicious/noDebugger: pausing is the purpose of this function
  debugger;
}
