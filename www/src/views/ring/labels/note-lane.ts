// The lane below the ring of a post. It can list all notes of any caption, so that none is dropped from a crowded ring.

import type { Display } from '../../../scenario/presentation/display.js';
import { captionHighlights, targetsOf } from '../../../scenario/presentation/highlight.js';
import { withTarget } from '../../../scenario/presentation/notes.js';
import { calloutOf, type PlacedCallout } from '../../../ui/graphics/callout.js';
import type { Measure } from '../../../ui/graphics/measure.js';
import { measure as upperBound } from '../../../ui/graphics/text.js';
import { zoomWithNotes } from '../geometry/geometry.js';

/** Notes add at least this much to a ring's height. What the lane does not take gives them room beside their targets. */
const MIN_ROOM_PX = 46;
const GAP_PX = 14;

/** The page asks in every frame. */
const lanes = new WeakMap<Display, { width: number; px: number }>();

/** What the notes of a story add to the height of a ring of this width. */
export function noteRoomPx(display: Display, width: number): number {
  const px = noteLanePx(display, width);
  return px && Math.max(MIN_ROOM_PX, px);
}

/** It is 0 for a story without notes. */
export function noteLanePx(display: Display, width: number): number {
  const known = lanes.get(display);
  if (known?.width === width) return known.px;
  const zoom = zoomWithNotes(width);
  const nameOf = (id: number) => display.names?.[id - 1] || `S${id}`;
  const heights = captionHighlights(display).map((highlight) => {
    const texts = targetsOf(highlight, 'note').map((note) => withTarget(note, nameOf));
    return listOf(texts, width / zoom, upperBound).height;
  });
  const px = Math.ceil(zoom * Math.max(0, ...heights));
  lanes.set(display, { width, px });
  return px;
}

/** The texts from left to right and from the top, as words fill a paragraph. */
export function listOf(
  texts: string[],
  width: number,
  measure: Measure,
): { callouts: PlacedCallout[]; height: number } {
  let [left, top, height] = [0, 0, 0];
  const callouts = texts.map((text): PlacedCallout => {
    const callout = calloutOf(text, width, measure);
    if (left + callout.width > width) [left, top] = [0, height];
    const placed = { ...callout, left, top, align: 'start', leader: '' } as const;
    left += callout.width + GAP_PX;
    height = Math.max(height, top + callout.height);
    return placed;
  });
  return { callouts, height };
}
