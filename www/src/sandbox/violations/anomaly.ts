import type { Anomaly } from '../../analysis/clients/anomaly.js';
import type { OperationView, ViolationView } from '../../analysis/index.js';

/** What a violation means for a client, if it concerns one operation. `history` is called only for a stale read. */
export function anomalyOf(
  { contradiction: [first, second] }: Pick<ViolationView, 'contradiction'>,
  history: () => readonly OperationView[],
): Anomaly | null {
  if (first.type === 'carriedOut' && second.type === 'carriedOutAgain')
    return { kind: 'executedTwice', client: first.client, first: first.index, second: second.index };
  if (first.type !== 'acknowledged' || (second.type !== 'answered' && second.type !== 'leaseVoided')) return null;
  const operations = history();
  const { server } = second;
  const reads = operations.filter(({ kind, calledMs }) => kind === 'get' && calledMs === first.called);
  const candidates = reads.length === 1 ? reads : reads.filter((one) => one.server === server);
  const [read] = candidates;
  if (!read || candidates.length > 1) return null;
  const { client, key } = read;
  const missed = read.outcome === 'ok' ? missedWrite(read, operations)?.value : null;
  return missed == null
    ? { kind: 'staleState', client, key, server }
    : { kind: 'staleValue', client, got: read.value, missed };
}

/** The last put that completed before the read began, unless a concurrent or later write could explain what was read. */
function missedWrite(read: OperationView, operations: readonly OperationView[]): OperationView | undefined {
  const end = ({ outcome, returnedMs }: OperationView) =>
    outcome === 'ok' ? (returnedMs ?? 0) : Number.POSITIVE_INFINITY;
  const writes = operations.filter(
    ({ key, kind, outcome, calledMs }) =>
      key === read.key && kind !== 'get' && kind !== 'sync' && outcome !== 'fail' && calledMs <= end(read),
  );
  const put = writes.findLast((write) => write.kind === 'put' && end(write) <= read.calledMs);
  const mayExplain = ({ kind, value }: OperationView) =>
    kind === 'append' || (kind === 'delete' ? null : value) === read.value;
  return put && !writes.some((write) => end(write) >= put.calledMs && mayExplain(write)) ? put : undefined;
}
