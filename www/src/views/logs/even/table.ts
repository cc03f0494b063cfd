// Draws the table of equal columns: the cells of the window, and an overview on each side that has further entries.

import { html, nothing, type TemplateResult } from 'lit';
import type { Strings } from '../../../i18n/index.js';
import type { Cell, LogRow } from '../../../scenario/presentation/log-cells.js';
import type { Measure } from '../../../ui/graphics/measure.js';
import { lastOf, type Span } from '../axis.js';
import { FONT_PX, textPx } from '../columns.js';
import { cellOf, type Grid, indexesOf, tableOf } from '../grid.js';
import { drawBand } from './band.js';
import { bandOf, type OverviewSource, scaleOf } from './overview.js';
import { type LineCount, wrap } from './wrap.js';

/** The column that stands for the indexes on one side of the window. */
export interface Overview {
  heading: TemplateResult;
  /** One for each row. */
  cells: TemplateResult[];
}

export interface EvenTable {
  t: Strings;
  columnPx: number;
  lineCount: LineCount;
  measure: Measure;
  older: Overview | undefined;
  newer: Overview | undefined;
}

/** The margins of a band, as in even.css. */
const BAND_MARGINS_PX = 6;
/** The border and the margins of a snapshot's cell, and a gap that keeps its label off the round corners. */
const SNAPSHOT_FRAME_PX = 16;

/** A click on older entries goes to those under the pointer, and one on newer entries towards the end. */
export function drawOverview(
  source: OverviewSource & { t: Strings; columnPx: number; moveTo(index: number): void },
  { rows, axis, scale, first: windowFirst }: Grid,
  span: Span,
): Overview | undefined {
  if (span.count <= 0) return undefined;
  const { t, columnPx, moveTo } = source;
  const isNewer = span.first > windowFirst;
  const onClick = ({ currentTarget, clientX }: MouseEvent) => {
    const { left, width } = (currentTarget as Element).getBoundingClientRect();
    moveTo(isNewer ? lastOf(span) : span.first + Math.floor(((clientX - left) / width) * span.count));
  };
  const range = `${span.first}–${lastOf(span)}`;
  const [whole, brief] = isNewer ? [`${range} ›`, `${span.first}… ›`] : [range, `…${lastOf(span)}`];
  const column = span.first - axis.first + 2;
  const bands = rows.map((row) => bandOf(source, row, span));
  const widthOf = scaleOf(bands, span, Math.floor(columnPx * scale) - BAND_MARGINS_PX);
  return {
    heading: html`<th scope="col" class="index log-overview${isNewer ? ' newer' : ''}" aria-colindex=${column} aria-label=${t.logOverview.heading(span.first, lastOf(span))} title=${t.logOverview.hint} @click=${onClick}>${textPx(whole) <= columnPx ? whole : brief}</th>`,
    cells: rows.map(
      (row, i) =>
        html`<td class="log-overview" aria-colindex=${column} @click=${onClick}>${drawBand(t, row, bands[i] ?? [], span, widthOf)}</td>`,
    ),
  };
}

export function drawTable(table: EvenTable, plain: Grid): TemplateResult {
  const { columnPx, older, newer } = table;
  const grid: Grid = { ...plain, linesOf: (row, cell, widthPx) => linesOf(table, row, cell, widthPx) };
  const cellsOf = (row: LogRow, i: number) => {
    const cells = grid.cells[i] ?? [];
    // A snapshot that reaches into the window takes the overview's column too, so that it is one shape.
    const isJoined = older !== undefined && cells[0]?.kind === 'snapshot';
    const drawn = cells.map((cell) => {
      const columns = cell.last - cell.first + 1 + Number(isJoined && cell.kind === 'snapshot');
      return cellOf(grid, row, cell, columnPx, columnPx * (lastOf(grid) - cell.first + 1), columns);
    });
    return html`${isJoined ? nothing : older?.cells[i]}${drawn}${newer?.cells[i]}`;
  };
  const widths = Array<number>(grid.axis.visible).fill(columnPx);
  return tableOf(grid, widths, html`${older?.heading}${indexesOf(grid)}${newer?.heading}`, cellsOf);
}

/** An entry has its full label, because signs such as `+S7` are misread. A snapshot always has the word for it. */
function linesOf({ t, lineCount, measure }: EvenTable, row: LogRow, cell: Cell, widthPx: number): string[] {
  if (cell.kind === 'entry')
    return wrap(row.labels.get(cell.first)?.[0] ?? '', cell.entry.term, lineCount, widthPx, measure);
  const { lastIncludedIndex: index, lastIncludedTerm: term, isRestoring } = row.log;
  const word = isRestoring ? t.logs.restoring : t.logOverview.snapshot;
  const long = isRestoring
    ? [t.logs.snapshot(row.log)]
    : [t.logs.snapshotThrough(index, term), t.logs.snapshotThrough(index)];
  return [[...long, `${word} ≤${index}`].find((text) => measure(text, FONT_PX) + SNAPSHOT_FRAME_PX <= widthPx) ?? word];
}
