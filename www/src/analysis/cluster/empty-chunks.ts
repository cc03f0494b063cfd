// During a snapshot transfer, the leader's heartbeat is an InstallSnapshot without data. It asks how much the follower has.

import { MESSAGE_KIND } from '../../engine/frame.js';
import type { RunState } from '../../engine/run.js';
import type { MessageView } from '../index.js';

/** The message must have been read with its payload. One whose data a recorded run leaves out does not count. */
export const isEmptyChunk = ({ rpc }: Pick<MessageView, 'rpc'>): boolean =>
  rpc.type === 'InstallSnapshot' && rpc.data?.length === 0 && !rpc.done;

/** The ids of the empty chunks in flight. */
export function emptyChunksIn(run: RunState): Set<number> {
  const { header, messages } = run.frame();
  const hasChunks = messages.slice(0, header.messages).some(({ kind }) => kind === MESSAGE_KIND.installSnapshot);
  return new Set((hasChunks ? run.messages() : []).filter(isEmptyChunk).map(({ id }) => id));
}
