// Makes a line that fires an election timer wait until no lease relies on its server. A lease relies on each follower that has answered the
// leader: that follower must not vote, even for itself, during the shortest election timeout (dissertation §6.4.1).

import { isUp } from '../../analysis/reach/connectivity.js';
import type { Cluster, ClusterConfig } from '../../engine.js';

/** The rate of a clock that is right. */
export const NORMAL_PERMILLE = 1_000;

export const usesLeases = ({ options }: Pick<ClusterConfig, 'options'>): boolean =>
  typeof options?.leaseDriftPermille === 'number';

/** For how much longer after the last step, in simulated time, a lease may rely on a server. It is 0 unless the server is running. */
function promiseLeftMs(run: Cluster, id: number): number {
  const server = run.frame().servers[id - 1];
  return server && isUp(server) ? (run.promiseLeftMs(id) * NORMAL_PERMILLE) / server.clockRatePermille : 0;
}

/** Those of the servers on which a lease may have relied at the last step. */
export const reliedOn = (run: Cluster, ids: readonly number[]): number[] =>
  ids.filter((id) => promiseLeftMs(run, id) > 0);

/**
 * Runs a cluster until no lease relies on any of these servers, and returns the time that this took. It returns `undefined` if that
 * takes longer than `withinMs`, as when one of them keeps hearing from a leader.
 *
 * The engine reports a server's state as of the last step, so this makes a step before each look, with a note that has `noteText`.
 */
export function outlastLeases(
  run: Cluster,
  ids: readonly number[],
  withinMs: number,
  noteText = 'leases',
): number | undefined {
  let waitedMs = 0;
  for (;;) {
    run.act({ type: 'note', text: noteText });
    const ms = Math.ceil(Math.max(...ids.map((id) => promiseLeftMs(run, id))));
    if (ms === 0) return waitedMs;
    waitedMs += ms;
    if (waitedMs > withinMs) return undefined;
    run.advance(ms);
  }
}
