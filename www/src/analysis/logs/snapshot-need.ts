// Whether a follower needs a snapshot, and which compaction is the reason.

import { isRestoring } from '../../engine/frame.js';
import type { Run } from '../../engine/run.js';
import { stateAt } from '../events/step-events.js';
import type { EventView, Frame, FrameServer } from '../index.js';

/** So many of a leader's latest snapshots, or changes of progress, are searched. */
const MAX_EVENTS = 1_000;

/** Whether a leader can no longer send the entry after a follower's last. */
export const needsSnapshot = (follower: Pick<FrameServer, 'lastIndex'>, leader: FrameServer): boolean =>
  follower.lastIndex + 1 < leader.firstRetainedIndex;

/** Whether a server is restoring a snapshot, and a leader that replicates to it can no longer send the entry that it needs next. */
export const needsAnotherSnapshot = (frame: Frame, server: FrameServer, leader: FrameServer): boolean =>
  isRestoring(server) &&
  server.leader === leader.id &&
  // A forced recovery or a membership change may have left the server out since it last heard from that leader.
  frame.progress(leader.id, server.id).state > 0 &&
  needsSnapshot(server, leader);

/**
 * The compaction that made the last snapshot transfer in a chain of causes necessary. It causes no message, so the engine's chain
 * lacks it. It may also be the leader's own install of a snapshot, or a forced recovery.
 */
export function compactionBehind(run: Run, chain: readonly EventView[]): EventView | undefined {
  const start = startOfTransfer(run, chain);
  if (start?.kind !== 'progressChanged') return undefined;
  const [leader, follower] = [start.server ?? 0, start.data.follower];
  const frame = stateAt(run, start.step).frame();
  const [sender, receiver] = [frame.servers[leader - 1], frame.servers[follower - 1]];
  if (!sender || !receiver) return undefined;
  // A follower's log may be longer than what the leader knows to match.
  const needed = Math.min(receiver.lastIndex + 1, sender.firstRetainedIndex - 1);
  const kinds = ['logCompacted', 'snapshotInstalled', 'forced', 'wiped'] as const;
  const snapshots = run.lastEvents({ server: leader, until: start.id, kinds, limit: MAX_EVENTS });
  const earlier = snapshots.findIndex(({ data }) => !('index' in data) || Number(data.index) < needed);
  const covering = (earlier < 0 ? snapshots : snapshots.slice(0, earlier)).reverse();
  const keepsIt = ({ step }: EventView): boolean => {
    const after = stateAt(run, step).frame().servers[leader - 1];
    return after?.keepsEntries === 1 && after.firstRetainedIndex <= needed;
  };
  return covering.find((snapshot) => !keepsIt(snapshot)) ?? covering.at(-1);
}

const startsTransfer = ({ kind, data }: EventView, follower?: number): boolean =>
  kind === 'progressChanged' && data.state === 'snapshot' && data.follower === (follower ?? data.follower);

/** A chunk that is sent later, or again, has other causes than the start of its transfer. */
function startOfTransfer(run: Run, chain: readonly EventView[]): EventView | undefined {
  const last = chain.findLast(
    (event) => startsTransfer(event) || (event.kind === 'sent' && event.data.kind === 'InstallSnapshot'),
  );
  if (last?.kind !== 'sent') return last;
  return run
    .lastEvents({ server: last.data.from, until: last.id, kinds: ['progressChanged'], limit: MAX_EVENTS })
    .find((event) => startsTransfer(event, last.data.to));
}
