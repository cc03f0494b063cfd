// Finds redundant ReadIndex messages. A follower sends ReadIndex again at its second heartbeat without a reply, so a read often has two
// requests and two replies.

import { type FrameMessage, MESSAGE_KIND } from '../../engine/frame.js';
import type { RunState } from '../../engine/run.js';

const followerOf = ({ kind, from, to }: FrameMessage): number => (kind === MESSAGE_KIND.readIndex ? from : to);

/** The ids of the ReadIndex messages and replies in flight for which no read waits, or which follow another that does their work. */
export function repeatedReadsIn(run: RunState): Set<number> {
  const frame = run.frame();
  const messages = frame.messages
    .slice(0, frame.header.messages)
    .filter(({ kind }) => kind === MESSAGE_KIND.readIndex || kind === MESSAGE_KIND.readIndexReply);
  const isRepeated = (message: FrameMessage) => {
    const { waitingReads } = run.inspect(followerOf(message));
    // With several reads, each message may be for another.
    if (waitingReads !== 1) return waitingReads === 0;
    const others = messages.filter((other) => followerOf(other) === followerOf(message) && other.arrivesMs >= 0);
    return others.some(({ kind, id }) =>
      kind === message.kind ? id < message.id : kind === MESSAGE_KIND.readIndexReply,
    );
  };
  return new Set(messages.filter(isRepeated).map(({ id }) => id));
}
