// Paints the capsules. One is low, round and in a message's colour, so that it is never taken for a cell.

import { type Mark, n } from '../../../ui/graphics/marks.js';
import { CAPSULE, type Capsule, type Obstacle } from '../layout/capsules.js';
import type { View } from '../layout/view.js';
import type { Canvas } from './canvas.js';

const STROKE_PX = { highlight: 4, gap: 1.5 };

/** A blocked capsule is hollow and red. */
export function paintCapsule(canvas: Canvas, capsule: Capsule): void {
  const { text, left, right, y, isBlocked, isHighlighted } = capsule;
  const d = outlineOf(capsule);
  if (isHighlighted) canvas.path(d, { stroke: 'accent', strokeWidth: STROKE_PX.highlight });
  canvas.path(d, { stroke: 'surface', strokeWidth: STROKE_PX.gap });
  canvas.path(d, isBlocked ? { fill: 'surface', stroke: 'danger' } : { fill: 'leader' });
  canvas.text(text, (left + right) / 2, y, { anchor: 'middle', fill: isBlocked ? 'danger' : 'on-role' });
}

/** The room of the texts among these marks, after they are moved down by `dy`. */
export function textsIn(marks: Mark[], dy: number, { measure }: View): Obstacle[] {
  return marks.flatMap((mark) => {
    if (mark.kind !== 'text') return [];
    const px = measure(mark.text, mark.size, mark.weight === '600');
    const left = mark.x - px * { start: 0, middle: 0.5, end: 1 }[mark.anchor];
    return { left, right: left + px, y: mark.y + dy, height: mark.size };
  });
}

function outlineOf({ left, right, y, tip }: Capsule): string {
  const r = CAPSULE.heightPx / 2;
  const flatPx = right - left - 2 * r;
  const tipPx = Math.min(Math.abs(tip) * CAPSULE.tipPx, flatPx / 2);
  const down = tip < 0 ? -1 : 1;
  const end = (way: number) => `a${r} ${r} 0 0 ${Number(down > 0)} 0 ${way * down * CAPSULE.heightPx}`;
  const besideTip = `h${n(tipPx - flatPx / 2)}`;
  const front = `${besideTip}l${n(-tipPx)} ${n(down * tipPx)}l${n(-tipPx)} ${n(-down * tipPx)}${besideTip}`;
  return `M${n(left + r)} ${n(y - down * r)}h${n(flatPx)}${end(1)}${front}${end(-1)}z`;
}
