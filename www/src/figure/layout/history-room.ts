// The height that a figure reserves for the view `history` during its whole story. It needs no DOM.

import { type HistoryScene, historyRoom } from '../../views/history/drawing/history.js';
import { BADGE_LINE, countBadges, DRAWING_ROOM, expectsDrawing } from './rows-room.js';

/** The tallest history of these scenes, with room for the figure's badges and for a drawing below it. */
export function historyRoomIn(scenes: HistoryScene[], hasDrawing = scenes.some(expectsDrawing)): number {
  const heights = scenes.map((scene) => historyRoom(scene) + countBadges(scene) * BADGE_LINE);
  return Math.max(...heights) + (hasDrawing ? DRAWING_ROOM : 0);
}
