// Where the voter table lies in the view.

import { FOOTER, footerHeight, type Geometry } from '../geometry/geometry.js';
import type { Box, Size } from '../labels/placement.js';

/** The table leaves room for the buttons beside it. */
const MAX_WIDTH = 440;
/** The room for the button in a lower corner of the Sandbox's view. */
const BUTTON_WIDTH = 180;
/** It is at least this much narrower than the view. */
export const TABLE_INSET = 2;

/** The table keeps its size when the cluster is scaled down, so it has a `scale` of its own. `isRound` is for the Sandbox. */
export function placeVoterTable<T extends Size>(
  { width, height, beside, hasTableInFooter, scale: ringScale }: Geometry,
  hasFooter: boolean,
  draw: (width: number) => T,
  isRound = false,
): { drawn: T; left: number; top: number; scale: number; box: Box } {
  const scale = 1 / Math.min(1, ringScale);
  const room = beside || (hasTableInFooter ? width - 2 * BUTTON_WIDTH : width);
  const drawn = draw(Math.min(room / scale - TABLE_INSET, MAX_WIDTH));
  const size = { width: drawn.width * scale, height: drawn.height * scale };
  const footer = hasTableInFooter ? TABLE_INSET : isRound ? FOOTER * scale : footerHeight(width, hasFooter, true);
  const top = height - footer - size.height - (beside ? 8 : 1);
  const left = (width - size.width) / (beside ? 1 : 2);
  return { drawn, left, top, scale, box: { ...size, x: left + size.width / 2, y: top + size.height / 2 } };
}
