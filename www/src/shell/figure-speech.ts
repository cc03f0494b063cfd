import { showsText } from '../scenario/presentation/figure.js';
import type { Store } from '../store/store.js';

/** Whether screen readers get an announcement of this kind. A figure says only what its reader has asked for. */
export function isAnnounced(kind: string, { host, moves, playback, state, surface }: Store): boolean {
  if (surface.announcesAll || kind === 'move' || kind === 'challenge') return true;
  // A move's narration covers the other events, and so does a caption or the text of a lesson.
  if (moves?.count || !state.isUsed) return false;
  return kind === 'caption' || kind === 'select' || !(showsText(host.markup.figure()) && playback?.stops.length);
}
