// Whether a step hits a breakpoint.

import type { Bound, BreakWhen } from '../../analysis/events/breakpoints.js';
import { type Cluster, type EventView, type MessageKind, RaftError } from '../../engine.js';

/** The callbacks of a breakpoint that was set from the console. */
export interface BreakpointHooks {
  /** A further test that the event must pass. */
  test?: ((event: EventView, cluster: Cluster) => boolean) | undefined;
  /** Called right after the step at which the breakpoint stops the run. */
  onHit(event: EventView | null, cluster: Cluster): void;
}

export interface Breakpoint {
  id: number;
  hooks: BreakpointHooks | undefined;
  when: BreakWhen;
  enabled: boolean;
  hits: number;
  /**
   * The previous value of its condition. A breakpoint without an event filter stops when the condition becomes true.
   */
  wasTrue: boolean;
}

/** The event that hits a breakpoint; `null` if its state alone does; `undefined` if it is not hit. */
export function findHit(
  cluster: Cluster,
  breakpoint: Breakpoint,
  events: readonly EventView[],
): EventView | null | undefined {
  const { when } = breakpoint;
  if (isStateOnly(breakpoint)) {
    const was = breakpoint.wasTrue;
    breakpoint.wasTrue = conditionHolds(cluster, when);
    return breakpoint.wasTrue && !was ? (events[0] ?? null) : undefined;
  }
  const event = events.find(
    (event) => matchesEvent(cluster, when, event) && (breakpoint.hooks?.test?.(event, cluster) ?? true),
  );
  return event && conditionHolds(cluster, when) ? event : undefined;
}

/** Notes whether a condition on the state alone holds before a step. */
export function recordCondition(cluster: Cluster, breakpoint: Breakpoint): void {
  breakpoint.wasTrue = isStateOnly(breakpoint) && conditionHolds(cluster, breakpoint.when);
}

function isStateOnly({ when: { while: _, skip: __, ...ofEvent }, hooks }: Breakpoint): boolean {
  return Object.keys(ofEvent).length === 0 && !hooks?.test;
}

/** Whether the breakpoint's condition on the state holds. */
function conditionHolds(cluster: Cluster, { while: condition }: BreakWhen): boolean {
  if (condition === undefined) return true;
  try {
    return cluster.runUntil(condition, { maxSteps: 0 }).held;
  } catch (error) {
    // The breakpoint may have been set in a larger cluster.
    if (error instanceof RaftError && error.code === 'unknownServer') return false;
    throw error;
  }
}

function matchesEvent(cluster: Cluster, when: BreakWhen, event: EventView): boolean {
  const { kind, server, message, term, index, invariant } = when;
  return (
    (kind === undefined || event.kind === kind) &&
    (server === undefined || event.server === server) &&
    (message === undefined || messageKindOf(event) === message) &&
    (index === undefined || isWithin(event.index, index)) &&
    (term === undefined || isWithin(event.term ?? currentTermOf(cluster, event.server), term)) &&
    (invariant === undefined || invariantOf(cluster, event) === invariant)
  );
}

function messageKindOf({ kind, data }: EventView): MessageKind | null {
  return kind === 'sent' || kind === 'delivered' || kind === 'duplicated' || kind === 'lost' ? data.kind : null;
}

/** A server's current term. It is used for events that have no term of their own. */
function currentTermOf(cluster: Cluster, server: number | null): number | null {
  return cluster.frame().servers.find(({ id }) => id === server)?.term ?? null;
}

function invariantOf(cluster: Cluster, { id, kind }: EventView): string | undefined {
  if (kind !== 'violated') return undefined;
  return cluster.violations().find(({ event }) => event === id)?.invariant;
}

function isWithin(value: number | null, bound: Bound): boolean {
  if (value === null) return false;
  return typeof bound === 'number' ? value === bound : value >= bound.atLeast;
}
