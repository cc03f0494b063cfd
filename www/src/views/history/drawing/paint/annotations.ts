// Paints the lines of faults, and the time axis.

import { n } from '../../../../ui/graphics/marks.js';
import type { Colour } from '../../../../ui/graphics/palette.js';
import type { Flag, Tick } from '../plan/annotations.js';
import { HEIGHT } from '../plan/layout.js';
import type { Canvas } from './canvas.js';

/** From the axis to the middle of its texts. */
const TIMES_PX = 13;

const colourOf = ({ isRepair }: Flag): Colour => (isRepair ? 'leader' : 'danger');

/** The text of a fault, and its solid line down to `bottom`. The lowest row of texts ends at `top`. */
export function paintFlag(canvas: Canvas, flag: Flag, top: number, bottom: number): void {
  const { text, x, left, px, row } = flag;
  const [colour, y] = [colourOf(flag), top - 3 - (row + 0.5) * HEIGHT.flag];
  canvas.upright(x, px > 0 ? y - 6 : top - 2, bottom, { stroke: colour, strokeWidth: 1.25 });
  if (px > 0) canvas.text(text, left < x ? left + px : left, y, { fill: colour, anchor: left < x ? 'end' : 'start' });
}

/** Counts the faults and repairs whose texts had no room. `top` is that of the highest row of texts. */
export function paintUnlabelled(canvas: Canvas, count: number, top: number): void {
  if (count > 0) canvas.text(canvas.words.unlabelled(count), 0, top + HEIGHT.flag / 2);
}

/** The dashed line of a fault, behind the operations. */
export function paintFaultLine(canvas: Canvas, flag: Flag, top: number, bottom: number): void {
  canvas.upright(flag.x, top, bottom, { stroke: colourOf(flag), strokeOpacity: 0.6, dash: [3, 3] });
}

export function paintAxis(canvas: Canvas, ticks: readonly Tick[], axisY: number): void {
  const { axis, left } = canvas.layout;
  const y = axisY + 0.5;
  if (!axis.isLinear) canvas.text(canvas.words.notToScale, 0, y + TIMES_PX);
  if (canvas.nowX < left + 6) return;
  canvas.line(left, canvas.nowX - 4, y, { stroke: 'line-strong' });
  canvas.path(`M${n(canvas.nowX)} ${y}l-6 -3.2v6.4z`, { fill: 'line-strong' });
  for (const { at, x, text, centre } of ticks) {
    if (!canvas.has(at)) continue;
    canvas.path(`M${n(x)} ${y}v4`, { stroke: 'line-strong' });
    canvas.text(text, centre, y + TIMES_PX, { anchor: 'middle' });
  }
}
