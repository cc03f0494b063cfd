import { isSpare, type OperationView } from '../../analysis/index.js';
import { STATUS } from '../../engine/frame.js';
import type { Run, RunState } from '../../engine/run.js';
import type { Holding, Holdings } from './values.js';

/** Reads the state machines at any time of the current branch, and leaves the run where it is. */
export class StateAtTime {
  #last: { run: Run; key: string; holdings: Holdings } | null = null;

  /** `null`: the branch ends before that time. At the time of an `operation`'s call, the state is that of the call's own step. */
  at(run: Run, timeMs: number, operation?: OperationView): Holdings | null {
    const { branch, endTimeMs } = run.frame().header;
    if (timeMs > endTimeMs) return null;
    const step = run.stepAt(timeMs);
    const isAtCall = timeMs === operation?.calledMs;
    const key = `${branch} ${step} ${isAtCall && operation.id} ${operation?.server}`;
    if (this.#last?.run === run && this.#last.key === key) return this.#last.holdings;
    const holdings = holdingsOf(run.at(isAtCall ? stepOfCall(run, operation) : step), operation?.server);
    this.#last = { run, key, holdings };
    return holdings;
  }
}

/** Many steps can have the time of a call, as when the user acts in a paused run. */
function stepOfCall(run: Run, { id, calledMs }: OperationView): number {
  let [before, step] = [calledMs < 1 ? 0 : run.stepAt(calledMs - 1), run.stepAt(calledMs)];
  while (step - before > 1) {
    const middle = (before + step) >> 1;
    if (run.at(middle).frame().header.clients > id) step = middle;
    else before = middle;
  }
  return step;
}

/**
 * The values in the state machines of the running servers, whichever cluster they are in. A spare counts only if it was `asked`. For
 * each key, the value of the highest `lastApplied` comes first.
 */
export function holdingsOf(run: RunState, asked?: number | null): Holdings {
  const running = run
    .frame()
    .servers.filter((server) => server.status !== STATUS.crashed && (!isSpare(server) || server.id === asked));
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
