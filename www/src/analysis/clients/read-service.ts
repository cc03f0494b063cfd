// How a server serves a read, and how long its lease lasts.

import type { RunState } from '../../engine/run.js';
import { latestEvents } from '../events/latest-events.js';
import type { OperationView } from '../index.js';

/** The mode that a read got. `noLease` asked for a lease and got ReadIndex. `unconfirmed` needed ReadIndex while that rule was off. */
export type Service = NonNullable<OperationView['mode']> | 'noLease' | 'unconfirmed';

/** How a read was served, or `null` for a write. `state` must be the step in which `read.server` got it: a lease may begin or end later. */
export function serviceOf({ mode, server }: OperationView, state: RunState): Service | null {
  if (mode !== 'lease' && mode !== 'readIndex') return mode;
  if (mode === 'lease' && server !== null && leaseEndMs(state, server) !== null) return mode;
  if (state.rules().some(({ name, on }) => name === 'readIndex' && !on)) return 'unconfirmed';
  return mode === 'lease' ? 'noLease' : mode;
}

/** Whether requests take time to travel. The event `asked` then tells when one arrives. */
export const hasClientLatency = ({ experiment }: RunState): boolean =>
  Boolean(experiment.cluster.clients?.latencyMs?.[1]);

/** An arrival is looked for in this many of the latest events of its kinds. */
const MAX_EVENTS = 256;

/** The step at which a read has reached its server, if the run has recorded it. */
export function arrivalOf(read: OperationView, state: RunState): number | undefined {
  const events = latestEvents(state, { kinds: ['asked', 'called', 'resent', 'acted'], limit: MAX_EVENTS });
  const hasLatency = hasClientLatency(state);
  return events.find(({ kind, data, server, timeMs }) => {
    if (kind === 'asked') return data.operation === read.id && server === read.server;
    if (kind === 'called' || kind === 'resent') return !hasLatency && data.operation === read.id;
    // A recording without all events lacks `called`.
    const isCall = kind === 'acted' && data.type === 'clientRead' && data.client === read.client;
    return !hasLatency && isCall && timeMs === read.calledMs;
  })?.step;
}

/**
 * When a server's lease ends unless it is renewed, in simulated time. `null` if it holds none. The clock of a paused leader is stopped, so
 * its lease ends at `Infinity`.
 */
export function leaseEndMs(state: RunState, server: number): number | null {
  if (state.experiment.cluster.options?.leaseDriftPermille === undefined) return null;
  const { endsMs = null, pausedMs = 0 } = state.details(server).lease ?? {};
  if (pausedMs > 0) return Infinity;
  return endsMs !== null && endsMs > state.frame().header.timeMs ? endsMs : null;
}

/** What is left of a lease at a time, on its leader's own clock. */
export const leaseLeftMs = (
  { endsMs, pausedMs }: { endsMs: number | null; pausedMs: number },
  clockRatePermille: number,
  timeMs: number,
): number => (endsMs === null ? pausedMs : (Math.max(0, endsMs - timeMs) * clockRatePermille) / 1_000);

/** The rate of a clock that is right. */
export const TRUE_RATE_PERMILLE = 1_000;
