// The entries that a snapshot covers and its server still keeps. The views draw them as ordinary entries, above a strip of the snapshot.

import type { Frame, FrameServer } from '../../../analysis/index.js';
import { isRestoring } from '../../../engine/frame.js';
import type { RunState } from '../../../engine/run.js';
import type { DrawnLog } from '../../../scenario/presentation/log-cells.js';

/**
 * The last index that is drawn only as a part of the snapshot. Entries that `keep` asks for are always drawn. A server also
 * retains entries for a while after each automatic snapshot, and those matter only if a member can catch up from them.
 */
export function lastDiscardedIndex({ servers }: Pick<Frame, 'servers'>, server: FrameServer): number {
  const { firstRetainedIndex, lastIncludedIndex, keepsEntries } = server;
  const needsThem = ({ member, lastIndex }: FrameServer) =>
    member !== 0 && firstRetainedIndex <= lastIndex + 1 && lastIndex < lastIncludedIndex;
  return keepsEntries || servers.some(needsThem) ? firstRetainedIndex - 1 : lastIncludedIndex;
}

/** At most `count` entries from `first` on, with the kept ones that are drawn. */
export function drawnLog(run: RunState, id: number, first: number, count: number): DrawnLog {
  const frame = run.frame();
  const server = frame.servers[id - 1] as FrameServer;
  const log = run.log(id, first, count);
  const discarded = lastDiscardedIndex(frame, server);
  const kept = discarded < log.lastIncludedIndex ? log.retained : [];
  return {
    ...log,
    firstIndex: kept[0]?.index ?? log.firstIndex,
    entries: [...kept, ...log.entries].slice(0, count),
    lastDiscardedIndex: discarded,
    isRestoring: isRestoring(server),
  };
}

/** Each server with its `lastDiscardedIndex`. */
export const withDiscarded = (frame: Frame): (FrameServer & { lastDiscardedIndex: number })[] =>
  frame.servers.map((server) => ({ ...server, lastDiscardedIndex: lastDiscardedIndex(frame, server) }));
