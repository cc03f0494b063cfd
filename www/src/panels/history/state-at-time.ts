import type { Cluster } from '../../engine.js';
import { keepingPlace } from '../../state/keep-position.js';
import type { Holding, Holdings } from './values.js';

/** Reads the state machines at any time of the current branch, and leaves the run where it is. */
export class StateAtTime {
  #last: { cluster: Cluster; branch: number; step: number; holdings: Holdings } | null = null;

  /** `null`: the branch ends before that time. */
  at(cluster: Cluster, timeMs: number): Holdings | null {
    const { branch, endTimeMs } = cluster.frame().header;
    if (timeMs > endTimeMs) return null;
    const step = cluster.stepAt(timeMs);
    const last = this.#last;
    if (last?.cluster === cluster && last.branch === branch && last.step === step) return last.holdings;
    const holdings = keepingPlace(cluster, () => {
      cluster.seek(step);
      return holdingsOf(cluster);
    });
    this.#last = { cluster, branch, step, holdings };
    return holdings;
  }
}

/** The values in the state machines of the running members. For each key, that of the highest `lastApplied` comes first. */
export function holdingsOf(cluster: Cluster): Holdings {
  const running = cluster.frame().servers.filter(({ status, member }) => status !== 1 && member !== 0);
  const views = running.map(({ id }) => cluster.inspect(id)).sort((a, b) => b.lastApplied - a.lastApplied);
  const keys = [...new Set(views.flatMap(({ state }) => Object.keys(state)))].sort();
  return {
    servers: running.map(({ id }) => id),
    keys: keys.map((key) => {
      const held = new Map<string | null, number[]>();
      for (const { id, state } of views) {
        const value = Object.hasOwn(state, key) ? (state[key] as string) : null;
        held.set(
          value,
          [...(held.get(value) ?? []), id].sort((a, b) => a - b),
        );
      }
      return { key, held: [...held].map(([value, servers]): Holding => ({ value, servers })) };
    }),
  };
}
