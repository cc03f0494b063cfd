// The shapes that the logs of a poster share with their key.

import { struckParts } from '../../../panels/logs/labels.js';
import { hatchLines } from '../../../ui/graphics/hatching.js';
import { box, type Mark, n, type PathMark, path } from '../../../ui/graphics/marks.js';
import { measure } from '../../../ui/graphics/text.js';
import { LIGHT, tintOf } from '../colours.js';
import { label } from '../view.js';

export interface Area {
  x: number;
  y: number;
  width: number;
  height: number;
}

export const PENDING: Partial<PathMark> = { dash: [3, 2], fillOpacity: 0.25 };
export const VOLATILE: Partial<PathMark> = { dash: [1, 2] };
export const COMMIT_BAR: Partial<PathMark> = { stroke: LIGHT.ink, strokeWidth: 2 };

export const hatching = (area: Area): Mark =>
  path(hatchLines(area), { stroke: LIGHT.muted, strokeWidth: 2, strokeOpacity: 0.22 });

/** An overwritten entry, struck through. */
export function drawTrace({ x, y, width, height }: Area, text: string, isAlarming: boolean): Mark[] {
  const ink = isAlarming ? LIGHT.danger : LIGHT.ink;
  const look = isAlarming ? { stroke: ink, fill: LIGHT['danger-soft'] } : { stroke: tintOf(0).stroke };
  const [centre, middle] = [x + width / 2, y + height / 2];
  const [before = 0, sign = 0, after = 0] = struckParts(text).map((part) => 0.9 * measure(part, 11));
  const reach = Math.min(width / 2 - 1, (before + sign + after) / 2 + 5);
  const gap = centre + (before - sign - after) / 2;
  const stroke = (from: number, to: number) => `M${n(from)} ${n(middle)}h${n(to - from)}`;
  return [
    path(box(x, y, width, height, Math.min(5, height / 4)), { ...look, dash: [3, 2] }),
    path(stroke(centre - reach, gap) + stroke(gap + sign, centre + reach), { stroke: ink, strokeOpacity: 0.55 }),
    ...(text ? [label(text, centre, middle, { size: 11, fill: ink })] : []),
  ];
}
