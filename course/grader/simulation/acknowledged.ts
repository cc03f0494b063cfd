// What a leader has been told about its followers' logs, read from the calls of a run.

import type { Call, Packet } from '../types.js';

/**
 * The last index of the request that a reply answers. The fields of a reply are the node's own, so only its origin can tell.
 * `undefined` if it was sent from a later call than the request's.
 */
function endOfRequest({ origin, to }: Packet, calls: readonly Call[]): number | undefined {
  const packet = origin && calls[origin.call]?.packet;
  const request = packet?.from === to ? packet.message : undefined;
  if (request?.type === 'InstallSnapshot') return request.lastIncludedIndex;
  return request?.type === 'AppendEntries' ? request.prevLogIndex + request.entries.length : undefined;
}

/** The highest index that each follower has acknowledged to `leader` in `term`, or `null` if the run does not show that. */
export function acknowledgedTo(
  leader: number,
  term: number,
  servers: number,
  calls: readonly Call[],
): { server: number; index: number }[] | null {
  const indexes = Array<number>(servers).fill(0);
  for (const { server, packet } of calls) {
    if (server !== leader || packet?.message.term !== term) continue;
    const { from, message, origin } = packet;
    if (message.type !== 'AppendEntriesReply' && message.type !== 'InstallSnapshotReply') continue;
    if (message.success === false) continue;
    const index = endOfRequest(packet, calls);
    if (index === undefined) return null;
    // An InstallSnapshotReply to a request of an earlier term is a refusal, even without `success`.
    if (origin && calls[origin.call]?.packet?.message.term === term)
      indexes[from - 1] = Math.max(indexes[from - 1] ?? 0, index);
  }
  return indexes.map((index, at) => ({ server: at + 1, index })).filter(({ server }) => server !== leader);
}
