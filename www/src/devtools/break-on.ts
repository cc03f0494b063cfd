import { refuse } from '../engine/arguments.js';
import type { Cluster, Condition, EventView } from '../engine.js';
import type { BreakWhen } from '../model/breakpoints.js';
import type { Breakpoints } from '../state/breakpoints.js';
import { atStep } from './history.js';
import { ClusterState, RaftEvent } from './values.js';

type Predicate = (event: RaftEvent, cluster: Cluster) => unknown;

/** What to stop at. Everything that is given must be true. */
export interface BreakOn extends Omit<BreakWhen, 'while'> {
  /** A test of the event, or a condition on the cluster right after it. A condition alone stops when it becomes true. */
  when?: Predicate | Condition;
}

/** Adds a breakpoint that also pauses the debugger, and returns its id. */
export function breakOn(breakpoints: Breakpoints, options: BreakOn): number {
  if (typeof options !== 'object' || options === null) refuse('breakpoint', { type: 'object' }, options);
  const { when, ...rest } = options;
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

function onHit(view: EventView | null, cluster: Cluster): void {
  const after = new ClusterState(cluster);
  const before = atStep(cluster, after.step - 1, () => new ClusterState(cluster));
  const causes = view ? cluster.explain(view.id).slice(0, -1) : [];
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
