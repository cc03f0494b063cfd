// A follower answers each empty chunk, so during a slow transfer or restore most of its replies say nothing new.

import { type Frame, MESSAGE_KIND } from '../../engine/frame.js';
import type { RunState } from '../../engine/run.js';
import type { MessageView } from '../index.js';

/** The ids of the InstallSnapshotReplies in flight that raise neither matchIndex nor the offset, or repeat an earlier one in flight. */
export function repeatedRepliesIn(run: RunState): Set<number> {
  const frame = run.frame();
  const inFlight = frame.messages.slice(0, frame.header.messages);
  if (!inFlight.some(({ kind }) => kind === MESSAGE_KIND.installSnapshotReply)) return new Set();
  const replies = run.messages().filter(({ data }) => data.kind === 'InstallSnapshotReply' && data.success !== false);
  const said = new Set<string>();
  const repeated = new Set<number>();
  for (const reply of replies.toSorted((a, b) => a.id - b.id)) {
    const content = JSON.stringify([reply.data, offsetOf(reply)]);
    if (said.has(content) || isKnown(frame, reply)) repeated.add(reply.id);
    said.add(content);
  }
  return repeated;
}

/** The next byte that a follower asks for. It is `null` in any other message, and if a recorded run leaves it out. */
export const offsetOf = ({ rpc }: Pick<MessageView, 'rpc'>): number | null =>
  rpc.type === 'InstallSnapshotReply' ? (rpc.nextOffset ?? null) : null;

function isKnown(frame: Frame, reply: MessageView): boolean {
  const { from, to, success, index } = reply.data;
  const { matchIndex, snapshotSent } = frame.progress(to, from);
  const offset = offsetOf(reply);
  // A lower offset is news too: the follower has lost its chunks, and the transfer starts again.
  return success ? index <= matchIndex : offset === snapshotSent;
}
