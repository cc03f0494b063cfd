import type { ContrastCluster } from '../engine/contrast.js';
import type { Holdings, Recalled } from '../panels/history/values.js';

/** What the running servers had at a moment. These runs are short: the servers go there and come back before anybody looks. */
export function recall(cluster: ContrastCluster, timeMs: number): Recalled | null {
  const { timeMs: present, endMs, step } = cluster.view();
  if (timeMs > endMs) return null;
  cluster.seekTime(timeMs);
  const running = cluster.view().servers.filter(({ status }) => status === 'up');
  cluster.seekTime(present);
  // Of several steps at that time, another one may have been shown.
  if (cluster.view().step !== step) cluster.seek(step);
  const keys = [...new Set(running.flatMap(({ state }) => Object.keys(state)))].sort();
  const holdings: Holdings = {
    servers: running.map(({ id }) => id),
    keys: keys.map((key) => {
      const values = new Set(running.map(({ state }) => state[key] ?? null));
      const holders = (value: string | null) => running.filter(({ state }) => (state[key] ?? null) === value);
      return { key, held: [...values].map((value) => ({ value, servers: holders(value).map(({ id }) => id) })) };
    }),
  };
  return { holdings };
}
