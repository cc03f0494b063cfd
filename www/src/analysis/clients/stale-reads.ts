import type { OperationView } from '../index.js';

/** A read is compared with this many operations on each side. */
const NEIGHBOURS = 64;
const known = new WeakMap<OperationView, boolean>();

/** The stale reads that have returned by a time. One is enough to refute linearizability, and finding it needs no worker. */
export function staleReads(operations: readonly OperationView[], timeMs: number): OperationView[] {
  return operations.filter((read) => {
    const { id, kind, returnedMs } = read;
    if (kind !== 'get' || returnedMs === null || returnedMs > timeMs) return false;
    if (!known.has(read)) {
      const near = operations.slice(Math.max(0, id - NEIGHBOURS), id + NEIGHBOURS);
      known.set(
        read,
        isStale(
          read,
          near.filter(({ calledMs }) => calledMs <= returnedMs),
        ),
      );
    }
    return known.get(read);
  });
}

/**
 * Whether a read returned a value that a completed write had replaced before the read was called. The checker does not report
 * this for local and session reads, which promise less.
 */
export function isStale(read: OperationView, operations: readonly OperationView[]): boolean {
  if (read.kind !== 'get' || read.outcome !== 'ok') return false;
  const writes = operations.filter(
    ({ kind, key, outcome, matched }) =>
      key === read.key && kind !== 'get' && kind !== 'sync' && outcome !== 'fail' && matched !== false,
  );
  const sources = writes.filter(({ kind, value }) => {
    if (kind === 'append') return read.value?.endsWith(value ?? '');
    return read.value === (kind === 'delete' ? null : value);
  });
  // The value comes from a write that is not among these operations.
  if (sources.length === 0 && read.value !== null) return false;
  return writes.some((write) => precedes(write, read) && sources.every((source) => precedes(source, write)));
}

/** Whether `a` succeeded before `b` was called. At equal times that is only known of one client's operations. */
function precedes(a: OperationView, b: OperationView): boolean {
  if (a.outcome !== 'ok' || a.returnedMs === null || a.id >= b.id) return false;
  return a.returnedMs < b.calledMs || (a.returnedMs === b.calledMs && a.client === b.client);
}
