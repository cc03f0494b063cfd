import type { RunState } from '../../engine/run.js';
import type { OperationView, ViolationView } from '../index.js';
import { findingOf } from './history-check.js';
import { NEIGHBOURS } from './stale-reads.js';

/** A violation as a client experiences it. */
export type Anomaly =
  /** `got` is older than `missed`, whose write had completed before the read began. `null`: the key was not set. */
  | { kind: 'staleValue'; client: string; got: string | null; missed: string | null }
  /** The read was answered from an old state, but its value does not show that, or has not arrived yet. */
  | { kind: 'staleState'; client: string; key: string; server: number }
  | { kind: 'executedTwice'; client: string; first: number; second: number };

/** What a violation means for a client, if it concerns one operation. */
export function anomalyOf(
  { contradiction: [first, second] }: Pick<ViolationView, 'contradiction'>,
  run: RunState,
): Anomaly | null {
  if (first.type === 'carriedOut' && second.type === 'carriedOutAgain')
    return { kind: 'executedTwice', client: first.client, first: first.index, second: second.index };
  if (first.type !== 'acknowledged' || (second.type !== 'answered' && second.type !== 'leaseVoided')) return null;
  const { server } = second;
  const operations = operationsAround(first.called, run);
  // A violation does not name its read, and several can be called at one time.
  const reads = operations.filter(
    (one) => (one.mode === 'readIndex' || one.mode === 'lease') && one.calledMs === first.called,
  );
  const candidates = reads.length === 1 ? reads : reads.filter((one) => one.server === server);
  for (const read of candidates) {
    const since = findingOf(read, operations, run)?.missed;
    const [missed] = since === undefined ? [] : run.history({ since, limit: 1 });
    if (missed) return { kind: 'staleValue', client: read.client, got: read.value, missed: missed.value };
  }
  const [read, other] = candidates;
  return read && !other ? { kind: 'staleState', client: read.client, key: read.key, server } : null;
}

/** The operations that were called just before a time, and from then on. */
function operationsAround(timeMs: number, run: RunState): OperationView[] {
  let [low, high] = [0, run.frame().header.clients];
  while (high - low > 1) {
    const middle = (low + high) >> 1;
    if ((run.history({ since: middle, limit: 1 })[0]?.calledMs ?? Infinity) < timeMs) low = middle;
    else high = middle;
  }
  return run.history({ since: Math.max(0, low - NEIGHBOURS), limit: 2 * NEIGHBOURS });
}
