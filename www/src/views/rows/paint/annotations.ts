// Paints an author's note: a bracket below entries, and a straight line to its text. Only a message's route is curved.

import { calloutMarks, leaderOf } from '../../../ui/graphics/callout.js';
import { n } from '../../../ui/graphics/marks.js';
import type { Anchor, PlacedAnnotation } from '../layout/annotations.js';
import type { View } from '../layout/view.js';
import type { Canvas } from './canvas.js';

const BRACKET = { gapPx: 3, px: 4, insetPx: 1.5 };
/** A line ends at least this far from the ends of its text. */
const END_PX = 16;

export function paintAnnotation(canvas: Canvas, note: PlacedAnnotation, { palette }: View): void {
  const { callout, anchor, left, top, tie } = note;
  const leader = (anchor.left < anchor.right ? bracketOf(anchor) : '') + (tie === 'listed' ? '' : lineOf(note));
  canvas.marks.push(
    ...calloutMarks({ ...callout, left, top, leader, align: tie === 'edge' ? 'middle' : 'start' }, palette),
  );
}

function bracketOf({ left, right, y }: Anchor): string {
  const { gapPx, px, insetPx } = BRACKET;
  return `M${n(left + insetPx)} ${n(y + gapPx)}q0 ${px} ${px} ${px}h${n(right - left - 2 * (insetPx + px))}q${px} 0 ${px} ${-px}`;
}

function lineOf({ callout: { width, height }, anchor, left, top, tie }: PlacedAnnotation): string {
  const endPx = Math.min(END_PX, width / 2);
  const x = clamped((anchor.left + anchor.right) / 2, left + endPx, left + width - endPx);
  const to = tie === 'start' ? { x: left, y: top + height / 2 } : { x, y: anchor.y > top ? top + height : top };
  if (anchor.left === anchor.right) return leaderOf({ x: anchor.left, y: anchor.y }, to);
  const cornerPx = BRACKET.insetPx + BRACKET.px;
  const fromX = clamped(x, anchor.left + cornerPx, anchor.right - cornerPx);
  return `M${n(fromX)} ${n(anchor.y + BRACKET.gapPx + BRACKET.px)}L${n(to.x)} ${n(to.y)}`;
}

const clamped = (x: number, min: number, max: number): number => Math.max(min, Math.min(max, x));
