// A forced recovery changes the voters on some disks only. No entry tells the other servers, so they may form a cluster of their own.

import type { RunState } from '../../engine/run.js';
import { latestEvents } from '../events/latest-events.js';
import { isMember, storedConfigurations } from './configurations.js';

/** The servers that the latest forced recovery left out, and that are still members by their own configuration. */
export function leftOutByForce(run: RunState, indexes: readonly number[]): number[] {
  const ids = run.frame().servers.map(({ id }) => id);
  const events = latestEvents(run, { kinds: ['forced'], limit: ids.length });
  const forced = events.flatMap(({ step, server }) => (server && step === events[0]?.step ? server : []));
  if (forced.length === 0) return [];
  const since = forced.flatMap((id) => [
    run.inspect(id).configuration,
    // The initial configuration has the index 0.
    ...storedConfigurations(run, id, indexes).filter(({ index }) => index > 0),
  ]);
  return ids.filter((id) => isMember(run.inspect(id).configuration, id) && !since.some((one) => isMember(one, id)));
}
