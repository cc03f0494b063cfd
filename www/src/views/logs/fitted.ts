// The layout of lessons, captions and Details: as many columns as fit, each as wide as its texts need.

import type { TemplateResult } from 'lit';
import type { LogRow, LogState } from '../../scenario/presentation/log-cells.js';
import { capacity, minCellPx } from './axis.js';
import { columnWidths, fitsAllNames, fitsHighlight, linesNeeded } from './columns.js';
import { cellOf, type Grid, indexesOf, tableOf } from './grid.js';
import { hasLegend } from './legend.js';
import type { Layout, LogsView } from './logs.js';
import type { LogWindow } from './window.js';

/** Short logs are followed by empty columns of this width. */
const EMPTY_CELL_PX = { figure: 96, application: 64 };
/** The least height of a row with two lines of text, and with three. */
const TALL_ROWS_PX = [28, 40];
/** What the indexes, the legend and each request take of a figure's height, as in logs.css. */
const INDEXES_PX = 23;
const LEGEND_PX = 16;
const REQUEST_PX = 20;

export const FITTED: Layout = {
  place({ look: { compact }, room, window, cursor }, { first, last }) {
    const fitting = (cellPx: number) => capacity(room.widthPx, room.head.px, cellPx);
    const wanted = Math.max(last - first + 1, fitting(EMPTY_CELL_PX[compact ? 'figure' : 'application']));
    const visible = Math.min(wanted, fitting(minCellPx(last)), compact ? window.maxVisible : Infinity);
    window.place({ axis: { first, last, visible }, followed: Infinity, hasOverviews: false }, cursor.held?.index);
  },

  draw(view, state) {
    const { look, window } = view;
    while (look.compact && window.axis.visible > 1 && !fitsHighlight(tallestGrid(view, state, false)))
      dropColumn(window);
    const grid = tallestGrid(view, state, fitsNotes(view, state));
    return { grid: { ...grid, lines: linesNeeded(grid) }, columnPx: minCellPx(window.axis.last), table: drawTable };
  },
};

/** The grid with as many lines of text as its rows have room for. */
function tallestGrid(view: LogsView, state: LogState, hasNotes: boolean): Grid {
  const { look, room } = view;
  const grid = view.gridOf(state);
  const takenPx = INDEXES_PX + (hasLegend(grid, look) ? LEGEND_PX : 0) + REQUEST_PX * look.requests.length;
  const rowPx = look.compact ? (room.heightPx - takenPx) / state.rows.length : 0;
  return { ...grid, hasNotes, lines: 1 + TALL_ROWS_PX.filter((px) => px <= rowPx).length };
}

/** Makes room for the names of highlighted entries: an empty column goes first, then the one furthest from them. */
function dropColumn(window: LogWindow): void {
  const { axis, span, pinned } = window;
  const end = span.first + span.count - 1;
  const meant = pinned.length > 0 ? pinned : [{ first: axis.last, last: axis.last }];
  const before = Math.min(...meant.map(({ first }) => first)) - span.first;
  const after = end - Math.max(...meant.map(({ last }) => last));
  window.dropColumn(before > Math.max(0, after) && (end < axis.last || after <= 0) ? 'first' : 'last');
}

/** Notes give way to entries: rows that are too full show their roles as letters. */
function fitsNotes(view: LogsView, state: LogState): boolean {
  if (!view.look.hasNotes || view.window.canScroll) return false;
  const grid = tallestGrid(view, state, true);
  if (grid.marks.length > 0) return false;
  if (!view.look.hasKeys) return fitsHighlight(grid);
  return fitsAllNames(grid) && !grid.cells.flat().some(({ kind, overwritten }) => kind === 'empty' && overwritten);
}

function drawTable(grid: Grid): TemplateResult {
  const widths = columnWidths(grid);
  const cellsOf = (row: LogRow, i: number) =>
    grid.cells[i]?.map((cell, at, all) => {
      const rest = widths.slice(cell.first - grid.first);
      const isFree = cell.kind === 'empty' && !all.slice(at).some(({ overwritten }) => overwritten);
      return cellOf(grid, row, cell, rest[0] ?? 0, isFree ? rest.reduce((a, b) => a + b, 0) : 0);
    });
  return tableOf(grid, widths, indexesOf(grid), cellsOf);
}
