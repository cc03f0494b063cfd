// Lets a newcomer's first request wait for the election with which a new cluster begins.

import { longestTimeoutMs } from '../../analysis/cluster/timeouts.js';
import { type Action, leaderOf } from '../../analysis/index.js';
import type { Store } from '../store.js';

/** The wait ends after this many of the longest election timeouts. A few split votes fit into that time. */
const MAX_TIMEOUTS = 5;

/**
 * Runs the Sandbox until it has a leader, if this is the first action of a run without a script, and a request that names no server.
 * A later request does not wait, so that the user can see it refused after a crash or a partition.
 */
export function awaitFirstLeader({ cluster, surface, summary }: Store, action: Action): void {
  if (!cluster || !surface.isSandbox || !('client' in action) || action.server !== undefined) return;
  if (cluster.experiment.script.length > 0 || summary.markers.some(({ event }) => event === 'acted')) return;
  const deadlineMs = cluster.frame().header.timeMs + MAX_TIMEOUTS * longestTimeoutMs(cluster);
  while (!leaderOf(cluster.frame()) && cluster.frame().header.timeMs < deadlineMs) if (!cluster.step()) return;
}
