// Which old columns a figure in a post leaves out, so that the others show their commands. A poster makes the same choice.

import { reveals } from '../../model/figure/highlight.js';
import type { Cell, LogRow } from '../../model/logs/log-cells.js';
import {
  type Columns,
  columnWidths,
  entryPx,
  fitsAllNames,
  fitsShortNames,
  isMeant,
  linesNeeded,
  marksOf,
  snapshotFormsOf,
  snapshotPx,
} from './columns.js';

/** The fewest columns in the tail of the logs, however long the commands are. The last one is empty. */
export const MIN_TAIL = 3;

/** The best first: the most lines in a cell, the labels that must fit, and the fewest columns with entries. */
const CHOICES = [
  [1, fitsAllNames, 5],
  [1, fitsShortNames, 5],
  [3, fitsAllNames, 3],
  [3, fitsShortNames, 3],
] as const;

/** The columns from `first` on, in the same room. */
export const startingAt = (columns: Columns, first: number): Columns => ({
  ...columns,
  first,
  count: columns.first + columns.count - first,
  cells: columns.cells.map((row) =>
    row.filter(({ last }) => last >= first).map((cell) => (cell.first < first ? { ...cell, first } : cell)),
  ),
});

/**
 * The last columns of `whole` in which every entry shows its command, or `whole` if leaving out columns does not achieve that.
 * The column `focused` stays. So does a label, except that a committed configuration gives way to a later command.
 */
export function tailOf(whole: Columns, focused = Number.POSITIVE_INFINITY): Columns {
  const cells = whole.cells.flat();
  const labelled = labelledCells(whole);
  const unlabelled = cells.filter((cell) => cell.kind === 'entry' && cell.entry.kind !== 'noop' && !labelled.has(cell));
  if (unlabelled.length === 0) return whole;
  const newest = Math.max(...unlabelled.map(({ last }) => last));
  for (const cell of labelled)
    if (cell.kind === 'entry' && cell.entry.kind === 'configuration' && cell.committed && cell.last < newest)
      labelled.delete(cell);
  const kept = cells.filter((cell) => labelled.has(cell) || isEssential(whole, cell)).map(({ last }) => last);
  const last = Math.max(...cells.map((cell) => (cell.kind === 'empty' ? 0 : cell.last)));
  for (const [lines, fits, fewest] of CHOICES)
    for (let first = whole.first + 1; first <= Math.min(focused, last - fewest + 1, ...kept); first++) {
      const tail = { ...startingAt(whole, first), lines: Math.min(lines, whole.lines) };
      if (!fits(tail)) continue;
      const still = labelledCells(tail);
      if ([...labelled].every((cell) => cell.kind === 'snapshot' || still.has(cell))) return tail;
    }
  return whole;
}

/** Whether it is highlighted, conflicting, overwritten or given. A given entry has no text. */
function isEssential(columns: Columns, cell: Cell): boolean {
  const { rows, highlight } = columns;
  return Boolean(
    cell.overwritten ||
      (cell.kind === 'entry' && (cell.conflict || !cell.entry.text)) ||
      rows.some(({ id }) => isMeant(highlight, id, cell)) ||
      marksOf(columns, cell).length > 0 ||
      (cell.marks.includes('commit') && reveals(highlight, 'commit')),
  );
}

/** The entries and snapshots that have room for a whole label. */
function labelledCells(tallest: Columns): Set<Cell> {
  const columns = { ...tallest, lines: linesNeeded(tallest) };
  const widths = columnWidths(columns);
  const hasLabel = (row: LogRow, cell: Cell) => {
    const px = (widths[cell.first - columns.first] ?? 0) * (cell.last - cell.first + 1) + 1;
    return cell.kind === 'entry'
      ? row.labels.get(cell.first)?.some((label) => entryPx(columns, cell.entry.term, label, cell.entry.kind) <= px)
      : cell.kind === 'snapshot' && snapshotFormsOf(columns, row).some((form) => snapshotPx(form) <= px);
  };
  return new Set(columns.rows.flatMap((row, i) => columns.cells[i]?.filter((cell) => hasLabel(row, cell)) ?? []));
}
