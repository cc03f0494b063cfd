import { scaleLinear } from 'd3-scale';
import type { PanelStrings } from '../../i18n/index.js';
import type { Picture } from '../../ui/graphics/caption.js';
import { widthOf } from '../../ui/graphics/letters.js';
import { type Mark, n, path, type TextMark, text } from '../../ui/graphics/marks.js';
import { type Chart, LEVELS, type Line } from './charts.js';
import { stringsOf } from './strings.js';
import { trace } from './trace.js';

/** Colours of a figure, which stands alone and knows no style sheet. */
export interface Palette {
  font: string;
  ink: string;
  muted: string;
  grid: string;
  lines: readonly string[];
}

/** Lines differ in colour and in how they are broken. */
export const DASHES: readonly (readonly number[])[] = [
  [],
  [7, 3],
  [2, 3],
  [9, 3, 2, 3],
  [12, 2, 2, 2, 2, 2],
  [5, 2],
  [1, 3],
  [14, 4],
];
const OTHER_DASH = [1, 2.5];
const CARD = { width: 460, height: 230, columns: 2, gap: 24, margin: 8 };
const PLOT = { left: 56, right: 12, top: 30, bottom: 62 };
const LEGEND = { size: 11, row: 16, line: 20, gap: 14 };

export interface FigureOptions {
  windowMs: number;
  endMs: number;
  /** The run that is laid under. */
  other: string | null;
}

/** All charts on one sheet, with scales, units and legends. */
export function figure(
  charts: readonly Chart[],
  palette: Palette,
  { windowMs, endMs, other }: FigureOptions,
  t: PanelStrings,
): Picture {
  const { margin, columns, gap } = CARD;
  const marks: Mark[] = [];
  let height = 0;
  for (let first = 0; first < charts.length; first += columns) {
    const row = charts.slice(first, first + columns);
    for (const [i, chart] of row.entries())
      marks.push(...card(chart, palette, margin + i * (CARD.width + gap), height, windowMs, endMs, t));
    height += CARD.height + Math.max(...row.map(({ lines }) => legend(lines).at(-1)?.y ?? 0));
  }
  const note = other === null ? '' : ` (${stringsOf(t).thisRun} · ${stringsOf(t).otherRun(other)})`;
  const width = 2 * margin + columns * CARD.width + (columns - 1) * gap;
  return { width, height, marks, about: `${t.panels.metrics}${note}` };
}

/** Where the name of each line stands: beside the last one, or below where there is no more room. */
function legend(lines: readonly Line[]): { x: number; y: number }[] {
  let [x, y] = [0, 0];
  return lines.map(({ label }) => {
    const room = LEGEND.line + 4 + widthOf(label, LEGEND.size);
    if (x > 0 && x + room > CARD.width - PLOT.left - PLOT.right) [x, y] = [0, y + LEGEND.row];
    const place = { x, y };
    x += room + LEGEND.gap;
    return place;
  });
}

function card(
  { title, unit, lines, most }: Chart,
  palette: Palette,
  left: number,
  top: number,
  windowMs: number,
  endMs: number,
  t: PanelStrings,
): Mark[] {
  const right = left + CARD.width - PLOT.right;
  const bottom = top + CARD.height - PLOT.bottom;
  const x = scaleLinear([0, Math.max(endMs, 1)], [left + PLOT.left, right]);
  const y = scaleLinear([0, most], [bottom, top + PLOT.top]);
  const { font, ink, muted } = palette;
  const small = { size: LEGEND.size, font, fill: muted } as const;
  const heading: Partial<TextMark> = { size: 13, weight: '600', font, fill: ink };
  const marks: Mark[] = [text(`${title} (${unit})`, left, top + 18, heading)];
  for (const value of y.ticks(LEVELS)) {
    marks.push(rule(left + PLOT.left, right, y(value), { stroke: palette.grid }));
    marks.push(text(stringsOf(t).short(value), left + PLOT.left - 6, y(value) + 4, { ...small, anchor: 'end' }));
  }
  for (const time of x.ticks(4))
    marks.push(text(t.diagram.tick(time), x(time), bottom + 16, { ...small, anchor: 'middle' }));
  const names = legend(lines);
  for (const [i, line] of lines.entries()) {
    const stroke = palette.lines[i % palette.lines.length] as string;
    const dash = DASHES[i % DASHES.length] ?? [];
    if (line.other) marks.push(path(trace(line.other, line.otherMs, x, y), { stroke, dash: OTHER_DASH, cap: 'round' }));
    marks.push(path(trace(line.points, windowMs, x, y), { stroke, strokeWidth: 1.8, dash, cap: 'round' }));
    const { x: begin, y: below } = names[i] as (typeof names)[number];
    const from = left + PLOT.left + begin;
    const level = bottom + 34 + below;
    marks.push(rule(from, from + LEGEND.line, level, { stroke, strokeWidth: 2, dash, cap: 'round' }));
    marks.push(text(line.label, from + LEGEND.line + 4, level + 4, { ...small, fill: ink }));
  }
  return marks;
}

/** A level line. */
function rule(from: number, to: number, y: number, look: Parameters<typeof path>[1]): Mark {
  return path(`M${n(from)} ${n(y)}H${n(to)}`, look);
}
