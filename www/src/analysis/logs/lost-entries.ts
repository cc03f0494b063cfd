import type { Frame, FrameServer } from '../index.js';

/**
 * Whether a follower lacks entries that it has acknowledged to this leader, as after a wipe. A leader never lowers `matchIndex`,
 * so it does not send them again. In a later term, another leader may rightly have truncated that log.
 */
export const hasLostEntries = (frame: Frame, leader: FrameServer, { id, term, lastIndex }: FrameServer): boolean =>
  id !== leader.id && term <= leader.term && lastIndex < frame.progress(leader.id, id).matchIndex;
