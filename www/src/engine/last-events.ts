// The one caller of the wasm's `lastEvents`, whose arguments are positional.

import type { EventRecord, Simulation } from '../generated/glue.js';
import type { EventQuery } from './cluster.js';

/** More events than any run has. */
export const ALL_EVENTS = 0xffff_ffff;
/** As a server or a message, it matches every event. */
const ANY = 0;

/** The latest matching events, newest first. The query must have been checked. */
export function lastEvents(simulation: Simulation, query: EventQuery): EventRecord[] {
  const { since = 0, until = ALL_EVENTS, limit = 1, server = ANY, message = ANY, a = ANY, b = ANY, kinds = [] } = query;
  return simulation.lastEvents(since, until, limit, server, message, a, b, kinds.join(' '));
}
