// Reads from a run's events what the chart shows besides the operations themselves: who led when, and the clients' retries.

import { isWrite, stalenessOf } from '../../analysis/clients/stale-reads.js';
import type { EventView, OperationView } from '../../analysis/index.js';
import type { RunState } from '../../engine/run.js';
import {
  beginLeadership,
  type Instant,
  LEADERSHIP_EVENTS,
  type Leadership,
  newAttempt,
  type Operation,
} from './drawing/facts.js';

const KINDS = [...LEADERSHIP_EVENTS, 'resent', 'acted'] as const;
/** The most events that the engine returns in one call. */
const MAX_EVENTS = 1_000_000;

/** Collects a run's leaderships and retries. The run must stay on one branch. Each call reads only the new events. */
export class ClusterFeed {
  readonly leaderships: Leadership[] = [];
  /** By client: when it sent a request again. A retry that the user asked for does not name its operation. */
  readonly #retries = new Map<string, { at: Instant; operation?: number }[]>();
  #nextEvent = 0;

  read(run: RunState): void {
    const events = run.lastEvents({ kinds: KINDS, since: this.#nextEvent, limit: MAX_EVENTS });
    this.#nextEvent = run.frame().header.events;
    for (const event of events.toReversed()) this.#add(event);
  }

  /** Adds the attempts and the staleness to an operation. Without a `run`, as for a file, no read is called stale. */
  operationOf(view: OperationView, operations: readonly OperationView[], run?: RunState): Operation {
    const { id, client, calledMs, returnedMs, outcome, server, mode } = view;
    const from = { step: 0, timeMs: calledMs };
    const to = returnedMs === null ? null : { step: 0, timeMs: returnedMs };
    const retries = (this.#retries.get(client) ?? []).filter(
      ({ at, operation }) => (operation ?? lastWrite(operations, client, at.timeMs)) === id,
    );
    const starts = [from, ...retries.map(({ at }) => at)];
    const attempts = starts.map((start, i) => ({ ...newAttempt(start), to: starts[i + 1] ?? to }));
    const leadership = this.leaderships.findLast(
      (one) =>
        one.server === server &&
        one.from.timeMs <= (returnedMs ?? Infinity) &&
        (one.to?.timeMs ?? Infinity) >= calledMs,
    );
    // Only local and session reads get a service, because no event tells whether a lease or ReadIndex served another read.
    const service = mode === 'local' || mode === 'session' ? mode : null;
    Object.assign(attempts.at(-1) as object, { server, outcome, service, term: leadership?.term ?? null });
    return { view, from, to, attempts, stale: run ? stalenessOf(view, operations, run) : null };
  }

  #add(event: EventView): void {
    const at = { step: event.step, timeMs: event.timeMs };
    const retry = (client: string, operation?: number) => {
      if (!this.#retries.has(client)) this.#retries.set(client, []);
      this.#retries.get(client)?.push({ at, ...(operation !== undefined && { operation }) });
    };
    if (event.kind === 'resent') retry(event.data.client ?? '', event.data.operation);
    else if (event.kind === 'acted') {
      if (event.data.type === 'clientRetry') retry(event.data.client);
    } else if (event.server !== null) {
      const before = this.leaderships.findLast(({ server }) => server === event.server);
      if (before) before.to ??= at;
      if (event.kind === 'becomeLeader') beginLeadership(this.leaderships, event.server, event.data.term, at);
    }
  }
}

const lastWrite = (operations: readonly OperationView[], client: string, timeMs: number): number | undefined =>
  operations.findLast((one) => one.client === client && isWrite(one) && one.calledMs <= timeMs)?.id;
