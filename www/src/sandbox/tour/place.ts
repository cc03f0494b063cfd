/** A rectangle in pixels. All boxes of one call share their origin. */
export interface Box {
  x: number;
  y: number;
  width: number;
  height: number;
}

/** The space between the target and the card, for the highlight and the card's tip. */
export const GAP = 14;
/** The least distance from the card to an edge. */
export const MARGIN = 8;

export interface Place {
  x: number;
  y: number;
  /** The side of the target that the card is on. `apart`: moved away to leave a view uncovered. */
  side: 'above' | 'below' | 'apart';
  /** Where along the card its tip is. */
  tip: number;
}

/** Places the card below the target if it fits, otherwise on the side with more room, and always within `seen`. */
export function place(target: Box, card: { width: number; height: number }, seen: Box): Place {
  const needed = card.height + GAP + MARGIN;
  const below = seen.y + seen.height - (target.y + target.height);
  const above = target.y - seen.y;
  const side = below >= needed || below >= above ? 'below' : 'above';
  const middle = target.x + target.width / 2;
  const x = within(middle - card.width / 2, seen.x + MARGIN, seen.x + seen.width - card.width - MARGIN);
  const y = side === 'below' ? target.y + target.height + GAP : target.y - card.height - GAP;
  const top = within(y, seen.y + MARGIN, seen.y + seen.height - card.height - MARGIN);
  return { x, y: top, side, tip: within(middle - x, 2 * GAP, card.width - 2 * GAP) };
}

/** Moves a card that covers `view` to its right, below it or above it, if there is room. */
export function placeClearOf(view: Box, place: Place, card: { width: number; height: number }, seen: Box): Place {
  const right = view.x + view.width + GAP;
  const below = view.y + view.height;
  const above = view.y - card.height - GAP;
  const isClear = place.x >= right || place.y >= below || place.y + card.height <= view.y;
  if (isClear) return place;
  if (right + card.width + MARGIN <= seen.x + seen.width) return { ...place, x: right, side: 'apart' };
  // A card that is above its target would cover it there.
  if (place.side === 'below' && below + card.height + MARGIN <= seen.y + seen.height)
    return { ...place, y: below, side: 'apart' };
  return above >= seen.y + MARGIN ? { ...place, y: above, side: 'apart' } : place;
}

/** Where both bounds cannot be kept, the lower one counts. */
function within(value: number, low: number, high: number): number {
  return Math.max(low, Math.min(high, value));
}
