// Paints the logs of a poster or a picture. views/logs/post has decided every text and its place.

import { reveals } from '../../../scenario/presentation/highlight.js';
import { hasStrip, type IndexPointer, LETTER, roleLetter } from '../../../scenario/presentation/log-cells.js';
import { hatchLines } from '../../../ui/graphics/hatching.js';
import { box, type Mark, n, type PathMark, path } from '../../../ui/graphics/marks.js';
import { measure } from '../../../ui/graphics/text.js';
import { type EntryLook, isEntryLook, looksOf } from '../../../ui/log-keys.js';
import { type LegendItem, type PlacedLegend, SAMPLE_GAP, STRUCK_SAMPLE } from '../../../views/logs/post/legend.js';
import {
  cellPxOf,
  DOT_PX,
  GAP,
  INDEXES_PX,
  LEGEND_LINE_PX,
  type LogsLayout,
  NAME_FONT,
  SMALL,
} from '../../../views/logs/post/plan.js';
import {
  type CellText,
  type DrawnCell,
  type DrawnLogs,
  type DrawnRow,
  EDGE_SIGNS,
} from '../../../views/logs/post/step.js';
import { struckParts } from '../../../views/shared/logs/labels.js';
import { moved } from '../blocks.js';
import { LIGHT, tintOf } from '../colours.js';
import { BOLD, label, type PosterMoment, QUIET } from '../view.js';

type Look = Partial<PathMark>;
type Area = Record<'x' | 'y' | 'width' | 'height', number>;

export const PENDING: Look = { dash: [3, 2], fillOpacity: 0.25 };
const LOOKS: Record<EntryLook, Look> = {
  committed: {},
  pending: PENDING,
  untrusted: { stroke: LIGHT.danger, fillOpacity: 0 },
  volatile: { dash: [1, 2] },
  conflict: { stroke: LIGHT.candidate },
  kept: {},
};
const RESTORING: Look = { stroke: tintOf(0).stroke, dash: [3, 2] };
/** The strip of a snapshot reaches one pixel below the cells. */
const STRIP = { px: 3, insidePx: 2 };
const VACATED: Look = { stroke: LIGHT['line-strong'], dash: [3, 2] };
const MARKED: Look = { stroke: LIGHT.accent, strokeWidth: 2 };

const EDGE = { ...QUIET, size: 14 };

export const hatching = (area: Area): Mark =>
  path(hatchLines(area), { stroke: LIGHT.muted, strokeWidth: 2, strokeOpacity: 0.22 });

/** A box whose border lies inside the area. */
const outlined = ({ x, y, width, height }: Area, radius: number, look: Look): Mark =>
  path(box(x + 0.5, y + 0.5, width - 1, height - 1, radius), look);

const strip = (x: number, width: number, bottom: number): Mark =>
  path(box(x, bottom - STRIP.insidePx, width, STRIP.px), { fill: tintOf(0).stroke });

export function drawTable(scene: PosterMoment, layout: LogsLayout, logs: DrawnLogs, hasHeading: boolean): Mark[] {
  const middle = INDEXES_PX / 2;
  return [
    ...(hasHeading ? [label(scene.t.logs.title, 4, middle, { ...QUIET, ...BOLD, anchor: 'start' })] : []),
    ...logs.columns.map(({ text, x, width }) => label(text, x + (width - GAP) / 2, middle, QUIET)),
    ...logs.rows.flatMap((row, i) => moved(drawRow(scene, layout, logs, row), 0, INDEXES_PX + i * layout.rowPx)),
  ];
}

function drawRow(
  { t, highlight, room }: PosterMoment,
  layout: LogsLayout,
  { right }: DrawnLogs,
  drawn: DrawnRow,
): Mark[] {
  const { row, name, cells, isCut, notes } = drawn;
  const height = cellPxOf(layout);
  const y = height / 2;
  const colour = LIGHT[row.look === 'preCandidate' ? 'precandidate' : row.look];
  const isHollow = row.badge !== undefined || row.look === 'crashed' || row.look === 'preCandidate';
  const dot = [
    outlined({ x: 4, y: y - 7.5, width: 15, height: 15 }, row.look === 'leader' ? 5 : 8, {
      fill: isHollow ? null : colour,
      stroke: colour,
    }),
    label(roleLetter(row, t), 11.5, y, { size: SMALL, fill: isHollow ? colour : LIGHT['on-role'] }),
  ];
  const hasDot = layout.roles === 'letters';
  const fill = drawn.isHighlighted ? LIGHT.accent : row.look === 'crashed' && !room ? LIGHT.crashed : LIGHT.ink;
  const bar = (x: number) =>
    path(box(x, 0, 2, height), { fill: reveals(highlight, 'commit') ? LIGHT.accent : LIGHT.ink });
  const covered = cells.filter(({ cell }) => hasStrip(cell));
  const [from, to] = [covered[0], covered.at(-1)];
  return [
    ...(hasDot ? dot : []),
    label(name, 4 + (hasDot ? DOT_PX : 0), y, { ...BOLD, size: NAME_FONT, anchor: 'start', fill }),
    ...(isCut.before ? [label(EDGE_SIGNS.before, layout.head.px - 6, y, EDGE)] : []),
    ...cells.flatMap((cell) => moved(drawCell(cell, height), cell.x, 0)),
    ...(from && to ? [strip(from.x, to.x + to.width - from.x, height)] : []),
    ...cells.flatMap(({ bar: side, x, width }) => (side ? bar(side === 'after' ? x + width : x - 2) : [])),
    ...(isCut.after ? [label(EDGE_SIGNS.after, right + 4, y, EDGE)] : []),
    ...notes.map(({ text, x, isRole }) =>
      label(text, x, y, { ...QUIET, anchor: 'start', ...(isRole && !room && { fill: colour }) }),
    ),
  ];
}

function drawCell(drawn: DrawnCell, height: number): Mark[] {
  const { cell, width, term, text, dots, struck, letters } = drawn;
  const area = { x: 0, y: 0, width, height };
  const look = lookOf(drawn);
  return [
    ...(look ? [outlined(area, 4, { ...look, ...((drawn.isHighlighted || drawn.isSafe) && MARKED) })] : []),
    ...(cell.kind === 'entry' && cell.conflict && !drawn.isDestroyed ? [hatching(area)] : []),
    ...(term ? drawText(term) : []),
    ...(dots ? drawText(dots) : []),
    ...(!text ? [] : drawn.isDestroyed ? drawStruck(text, false) : drawText(text)),
    ...(struck ? drawStruck(struck, cell.overwritten?.was !== 'uncommitted', struck.isTag) : []),
    ...letters.flatMap(({ mark, x, y }) => drawLetter(mark, x, y)),
  ];
}

function lookOf({ cell, struck, isDestroyed }: DrawnCell): Look | undefined {
  if (cell.kind === 'empty') return struck && { ...VACATED, stroke: tintOf(0).stroke };
  if (cell.kind === 'snapshot') return cell.isRestoring ? RESTORING : { ...tintOf(0), stroke: LIGHT.line };
  if (isDestroyed) return VACATED;
  return Object.assign({}, tintOf(cell.entry.term), ...looksOf(cell).map((look) => LOOKS[look]));
}

const drawText = ({ lines, x, y, size }: CellText, fill = LIGHT.ink): Mark[] =>
  lines.map((line, i) => label(line.trim(), x, y + (i - (lines.length - 1) / 2) * (size + 1), { size, fill }));

function drawStruck(text: CellText, isAlarming: boolean, isTag = false): Mark[] {
  const { lines, x, y, size } = text;
  const ink = isAlarming ? LIGHT.danger : LIGHT.muted;
  // The widths are scaled down, because `measure` assumes a wide font.
  const [before = 0, sign = 0, after = 0] = struckParts(lines[0] ?? '').map((part) => 0.93 * measure(part, size));
  const half = (before + sign + after) / 2;
  const line = (from: number, length: number) => (length > 0 ? `M${n(from)} ${n(y + 0.5)}h${n(length)}` : '');
  const fill = isAlarming ? LIGHT['danger-soft'] : LIGHT.surface;
  return [
    ...(isAlarming || isTag ? [path(box(x - half - 2, y - 5, 2 * half + 4, 10, 2), { fill })] : []),
    ...drawText(text, ink),
    path(line(x - half - 2, before + (sign ? 2 : 4)) + line(x + half - after, after && after + 2), {
      stroke: ink,
      strokeOpacity: 0.7,
    }),
  ];
}

function drawLetter(mark: IndexPointer, x: number, y: number): Mark[] {
  const isLeaders = mark === 'match' || mark === 'next';
  const look = {
    fill: mark === 'match' ? LIGHT.leader : LIGHT.surface,
    stroke: isLeaders ? LIGHT.leader : LIGHT.muted,
    dash: mark === 'next' ? [2, 2] : [],
  };
  const fill = mark === 'match' ? LIGHT['on-role'] : isLeaders ? LIGHT.leader : LIGHT.ink;
  const radius = mark === 'applied' || mark === 'next' ? 6 : 2;
  return [
    outlined({ x: x - 6.5, y: y - 6.5, width: 13, height: 13 }, radius, look),
    label(LETTER[mark], x, y, { size: SMALL, fill }),
  ];
}

export function drawLegend({ items, more }: Pick<PlacedLegend, 'items' | 'more'>): Mark[] {
  const start = { ...QUIET, anchor: 'start' } as const;
  return [
    ...items.flatMap((item) => {
      const text = label(item.text, item.samplePx && item.samplePx + SAMPLE_GAP, 8, start);
      return moved([...sampleOf(item), text], item.x, item.line * LEGEND_LINE_PX);
    }),
    ...(more ? [label('…', more.x + 2, more.line * LEGEND_LINE_PX + 8, start)] : []),
  ];
}

function sampleOf({ key, term, samplePx }: LegendItem): Mark[] {
  const area = { x: 0, y: 2.5, width: samplePx, height: 11 };
  if (isEntryLook(key))
    return [
      outlined(area, 3, { ...tintOf(term), ...LOOKS[key] }),
      ...(key === 'conflict' ? [hatching(area)] : []),
      ...(key === 'kept' ? [strip(0, samplePx, area.y + area.height)] : []),
    ];
  switch (key) {
    case 'restoring':
      return [outlined(area, 3, RESTORING)];
    case 'safe':
    case 'joint':
    case 'change':
    case 'omitted':
    case 'noop':
      return [];
    case 'term':
    case 'snapshot':
      return [
        outlined({ ...area, y: 1, height: 14 }, 3, tintOf(term)),
        label(String(term || '≤'), 9, 8, { size: SMALL }),
      ];
    case 'overwritten':
    case 'wasCommitted':
    case 'wasAcknowledged':
      return drawStruck({ lines: [STRUCK_SAMPLE], x: 9, y: 8, size: SMALL }, key !== 'overwritten');
    case 'commit':
      return [path(box(0, area.y, samplePx, area.height), { fill: LIGHT.ink })];
    default:
      return drawLetter(key, samplePx / 2, 8);
  }
}
