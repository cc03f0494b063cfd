// What a read waits for at its server.

import type { RunState } from '../../engine/run.js';
import type { OperationView } from '../index.js';

export type ReadWait =
  /** A majority must confirm that the server still leads. */
  | { type: 'majority' }
  /** A new leader must first commit an entry of its own term. */
  | { type: 'firstCommit' }
  /** A follower has asked its leader for the read index. */
  | { type: 'leader'; leader: number }
  | { type: 'entry'; index: number };

/**
 * What a read waits for. `null` if it does not wait, or if the state does not show why. A server gives one reason for all its reads, so
 * that counts only for the reads to which it must apply. `operations` are the latest ones of the run.
 */
export function waitOf(read: OperationView, operations: readonly OperationView[], state: RunState): ReadWait | null {
  const { server, mode, outcome, client } = read;
  if (server === null || outcome !== null || mode === null || mode === 'local') return null;
  const { readBlock: block, waitingReads, lastApplied, commitIndex } = state.inspect(server);
  if (mode === 'session') {
    const { waitsAt, seen = 0 } = state.clients().find((one) => one.client === client) ?? {};
    return waitsAt === server && seen > lastApplied ? { type: 'entry', index: seen } : null;
  }
  const open = operations.filter((one) => one.server === server && one.outcome === null && needsIndex(one));
  // Otherwise an answer is on its way to a client, and it may be this read's.
  if (!block || waitingReads < open.length) return null;
  switch (block.type) {
    case 'nothingCommitted':
      return { type: 'firstCommit' };
    case 'noQuorum':
      // While the leader applies entries, this read may be confirmed already, and the reason may be another read's.
      return lastApplied >= commitIndex ? { type: 'majority' } : null;
    case 'noAnswer':
      return open.at(-1)?.id === read.id ? { type: 'leader', leader: block.leader } : null;
    case 'notApplied':
      return open[0]?.id === read.id ? { type: 'entry', index: block.readIndex } : null;
  }
}

const needsIndex = ({ kind, mode }: OperationView): boolean =>
  kind === 'sync' || mode === 'readIndex' || mode === 'lease';
