// What a poster's ring is made of.

import type { Point } from '../../../panels/stage/geometry/geometry.js';
import type { Box, Label } from '../../../panels/stage/labels/placement.js';
import { MIN_FONT } from '../../../panels/stage/labels/spots.js';
import type { Mark, Matrix, TextMark } from '../../../ui/graphics/marks.js';
import { label } from '../view.js';

export interface RingLabel extends Label {
  /** Draws one box of its spot. */
  draw(at: Box, index: number, spot: readonly Box[]): Mark[];
  /** Written below the ring if the label finds no room. */
  note?: string | undefined;
}

/** Shapes, and labels that are drawn above all shapes wherever they find room. */
export interface Part {
  marks: Mark[];
  labels: RingLabel[];
}

export const textIn = (words: string, { x, y }: Point, look: Partial<TextMark>): Mark[] => [
  label(words, x, y, { size: MIN_FONT, ...look }),
];

export const at = ({ x, y }: Point): Matrix => [1, 0, 0, 1, Math.round(x), Math.round(y)];
export const line = (a: Point, b: Point): string =>
  `M${Math.round(a.x)} ${Math.round(a.y)}L${Math.round(b.x)} ${Math.round(b.y)}`;
