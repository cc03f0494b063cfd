// What the clients of a run have asked last.

import type { Run, RunState } from '../../engine/run.js';
import { latestEvents } from '../events/latest-events.js';
import type { OperationView } from '../index.js';
import type { ClientFact } from '../ring-facts.js';
import { findingOf } from './history-check.js';

/** Clients are looked for in this many of the latest operations. */
const WINDOW = 64;
/** A request is looked for in this many of the latest actions and arrivals of requests, however old they are. */
const RECENT_REQUESTS = 2 * WINDOW;
const MAX_CLIENTS = 4;

export function recentOperations(run: RunState): OperationView[] {
  return run.history({ since: Math.max(0, run.frame().header.clients - WINDOW), limit: WINDOW });
}

/**
 * A few clients, the one with the latest request first. Those that are `named` take precedence. `inOrder` has the
 * operations in the order in which they were last sent.
 */
export function latestRequests(
  run: RunState,
  operations: readonly OperationView[],
  named: readonly string[],
  inOrder = operations,
): ClientFact<OperationView>[] {
  const clients = new Map<string, ClientFact<OperationView>>();
  const latest = [...new Set(inOrder.map(({ client }) => client).reverse())];
  const shown = latest.toSorted((a, b) => Number(named.includes(b)) - Number(named.includes(a))).slice(0, MAX_CLIENTS);
  for (const operation of inOrder.toReversed()) {
    if (clients.has(operation.client) || !shown.includes(operation.client)) continue;
    const server = operation.server ?? serverAsked(run, operation);
    const serverCrashed = hasCrashedSinceAnswer(run, operation, server);
    clients.set(operation.client, { operation, server, finding: findingOf(operation, operations, run), serverCrashed });
  }
  return [...clients.values()];
}

/**
 * Whether the server has reached the term of a leader that was elected after its answer. It is `false` for an answer with a finding,
 * and in a run with a violation.
 */
export function isExpired(run: Run, { operation: { returnedMs }, server, finding }: ClientFact): boolean {
  if (returnedMs === null || !server || finding) return false;
  const term = run.frame().servers[server - 1]?.term ?? 0;
  // A recording keeps the elections that were won, but not every change of term.
  return (
    run
      .lastEvents({ kinds: ['becomeLeader'], limit: WINDOW })
      .some((win) => win.kind === 'becomeLeader' && win.timeMs > returnedMs && win.data.term <= term) &&
    run.violations().length === 0
  );
}

/** Whether the server has crashed since it answered. A request that the crash itself ended is `unknown`, and has no answer. */
function hasCrashedSinceAnswer(run: RunState, { returnedMs, outcome }: OperationView, server: number | null): boolean {
  if (returnedMs === null || !server || outcome === 'unknown') return false;
  return latestEvents(run, { server, kinds: ['crashed'] }).some(({ timeMs }) => timeMs >= returnedMs);
}

/** Where a request went that no server has accepted. */
function serverAsked(run: RunState, { id, client, calledMs }: OperationView): number | null {
  const events = run.lastEvents({ kinds: ['asked', 'acted'], limit: RECENT_REQUESTS });
  const request = events.find((event) => {
    if (event.kind === 'asked') return event.data.operation === id;
    return (
      event.kind === 'acted' && event.timeMs === calledMs && 'client' in event.data && event.data.client === client
    );
  });
  return request?.server ?? null;
}
