import type { Packed } from '../../engine/transcript.js';
import { Cluster } from '../../engine.js';
import type { Holding, Holdings } from './values.js';

/** Which moment is asked about, and of which run if it is another one than before. */
export interface PastRequest {
  recording: Packed | null;
  step: number;
}

/** A second cluster that has played the same run: it can be looked at anywhere while the first one stays where it is. */
export class Past {
  #cluster: Cluster | null = null;

  async look({ recording, step }: PastRequest): Promise<Holdings> {
    if (recording !== null) {
      this.dispose();
      this.#cluster = await Cluster.load(recording);
    }
    if (!this.#cluster) throw new Error('there is no run to look back at');
    this.#cluster.seek(step);
    return holdingsOf(this.#cluster);
  }

  dispose(): void {
    this.#cluster?.dispose();
    this.#cluster = null;
  }
}

/** What the state machines hold, the value of whoever has applied most first. */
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
