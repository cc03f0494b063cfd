// The shapes that the logs of a poster share with their key.

import type { Overwritten } from '../../../model/logs/log-cells.js';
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

export const PENDING: Partial<PathMark> = { dash: [3, 2], fillOpacity: 0.55 };
export const VOLATILE: Partial<PathMark> = { dash: [1, 2] };
export const COMMIT_BAR: Partial<PathMark> = { stroke: LIGHT.ink, strokeWidth: 2 };

export const hatching = (area: Area): Mark =>
  path(hatchLines(area), { stroke: LIGHT.muted, strokeWidth: 2, strokeOpacity: 0.22 });

/** What an overwritten entry can say, the fullest first. */
export const traceTexts = ({ entry }: Overwritten): string[] => [`${entry.term} ${entry.text}`.trim(), `${entry.term}`];

export const traceWidth = (text: string): number => Math.ceil(measure(text, 11)) + 10;

/** An overwritten entry, struck through. */
export function drawTrace({ x, y, width, height }: Area, text: string, isAlarming: boolean): Mark[] {
  const ink = isAlarming ? LIGHT.danger : LIGHT.muted;
  const look = isAlarming ? { stroke: ink, fill: LIGHT['danger-soft'] } : { stroke: tintOf(0).stroke };
  return [
    path(box(x, y, width, height, Math.min(5, height / 4)), { ...look, dash: [3, 2] }),
    ...(text ? [label(text, x + width / 2, y + height / 2, { size: 11, fill: ink })] : []),
    path(`M${n(x + 2)} ${n(y + height / 2)}h${n(width - 4)}`, { stroke: ink }),
  ];
}
