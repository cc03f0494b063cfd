// Chooses the messages that a figure or lesson shows while it is paused at a caption. It is then read like a still picture, so routine
// messages are hidden. This needs no DOM.

import { emptyChunksIn } from '../../../analysis/cluster/empty-chunks.js';
import { repeatedReadsIn } from '../../../analysis/cluster/repeated-reads.js';
import { repeatedRepliesIn } from '../../../analysis/cluster/repeated-replies.js';
import { type FrameMessage, KIND_NAMES } from '../../../analysis/index.js';
import type { Loss } from '../../../analysis/ring-facts.js';
import { type Frame, MESSAGE_KIND, ROLE } from '../../../engine/frame.js';
import type { Run } from '../../../engine/run.js';
import { type Highlight, hasMessage, notedIn } from '../../../scenario/presentation/highlight.js';
import { hasReached, type Story } from '../../../scenario/presentation/story.js';

export type MessageFilter = (message: FrameMessage | Loss) => boolean;

/**
 * Returns a filter for the messages, in flight or just lost, that the caption may refer to. Returns `null` unless the
 * run is at a caption or at the story's resting position.
 *
 * Routine messages and those that are lost or on a cut link pass only if they are highlighted, or if the
 * script held, dropped or waited for them. The acknowledgement of a new entry passes until that entry is committed.
 */
export function messagesAtRest(run: Run, story: Story | null, highlight: Highlight): MessageFilter | null {
  const frame = run.frame();
  const { header } = frame;
  if (!story || ![story.rest, ...story.stops].some((at) => at && hasReached(at, header) && hasReached(header, at)))
    return null;
  // Lines such as `wait for heartbeat` stop when their messages are halfway, which is how those messages are recognized below.
  const line = run.experiment.script?.slice(0, run.linesCarriedOut()).findLast(({ caption }) => !caption);
  const isRoutine = routineTest(run);
  return (message) => {
    const { kind, from, to } = message;
    if (hasMessage([...highlight, ...notedIn(highlight)], KIND_NAMES[kind], from, to)) return true;
    if ('why' in message) return message.why === 'dropped';
    const { sentMs, arrivesMs } = message;
    if (arrivesMs < 0 || Math.abs((sentMs + arrivesMs) / 2 - (line?.atMs ?? -1)) < 0.01) return true;
    return !frame.cut(from, to) && !isRoutine(message);
  };
}

/**
 * Tests whether a message is a heartbeat, an empty chunk, a repeated ReadIndex, or a reply with no news about an uncommitted
 * entry, a snapshot or a read.
 */
export function routineTest(run: Run): (message: FrameMessage) => boolean {
  const frame = run.frame();
  const ids = new Set([...emptyChunksIn(run), ...repeatedRepliesIn(run), ...repeatedReadsIn(run)]);
  return (message) => {
    const { id, kind, success, entries } = message;
    if (kind === MESSAGE_KIND.appendEntriesReply) return success === 1 && !acknowledgesNewEntry(frame, message);
    return kind === MESSAGE_KIND.appendEntries ? entries === 0 : ids.has(id);
  };
}

/** Whether a reply is news to its leader about an uncommitted entry. In a successful reply, `prevIndex` is the follower's matchIndex. */
function acknowledgesNewEntry(frame: Frame, { from, to, term, prevIndex }: FrameMessage): boolean {
  const leader = frame.servers[to - 1];
  return (
    leader?.role === ROLE.leader &&
    leader.term === term &&
    prevIndex > Math.max(leader.commitIndex, frame.progress(to, from).matchIndex)
  );
}
