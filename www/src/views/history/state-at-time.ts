import { STATUS } from '../../engine/frame.js';
import type { Run, RunState } from '../../engine/run.js';
import type { Holding, Holdings } from './values.js';

/** Reads the state machines at any time of the current branch, and leaves the run where it is. */
export class StateAtTime {
  #last: { run: Run; branch: number; step: number; holdings: Holdings } | null = null;

  /** `null`: the branch ends before that time. */
  at(run: Run, timeMs: number): Holdings | null {
    const { branch, endTimeMs } = run.frame().header;
    if (timeMs > endTimeMs) return null;
    const step = run.stepAt(timeMs);
    const last = this.#last;
    if (last?.run === run && last.branch === branch && last.step === step) return last.holdings;
    const holdings = holdingsOf(run.at(step));
    this.#last = { run, branch, step, holdings };
    return holdings;
  }
}

/** The values in the state machines of the running members. For each key, that of the highest `lastApplied` comes first. */
export function holdingsOf(run: RunState): Holdings {
  const running = run.frame().servers.filter(({ status, member }) => status !== STATUS.crashed && member !== 0);
  const views = running.map(({ id }) => run.inspect(id)).sort((a, b) => b.lastApplied - a.lastApplied);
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
