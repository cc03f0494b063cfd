// How wide the columns of the logs are, and so which texts their cells have room for.

import type { LogEntryView } from '../../analysis/index.js';
import type { CoreStrings } from '../../i18n/index.js';
import { type Highlight, hasEntry } from '../../scenario/presentation/highlight.js';
import {
  type Cell,
  type IndexPointer,
  isHighlighted,
  type LogRow,
  type Overwritten,
} from '../../scenario/presentation/log-cells.js';
import { widthOf } from '../../ui/graphics/letters.js';
import { fittedNames, nameWidth } from '../../ui/graphics/names.js';
import { linesOfLabel } from '../shared/logs/labels.js';
import { type SnapshotForm, snapshotForms } from '../shared/logs/snapshots.js';

/** The font size of a cell, as in logs.css, with a margin for wide fonts. */
export const FONT_PX = 12;
/** The width of a letter such as M, with its gap. */
export const MARK_PX = 14;
const SLIVER_PX = 5;
/** The room for a note such as "leader, term 4", and for "old leader, term 4". */
const NOTE_PX = 110;
const OLD_NOTE_PX = 124;

/** The column of server names: its width, and the names as they fit into it. */
export interface Head {
  px: number;
  names: readonly string[];
}

const MIN_HEAD_PX = 48;
/** The part of the view that names may take. */
const MAX_HEAD = 0.3;

/** `hasDots`: each name follows the letter of its role. */
export function headOf(names: readonly string[], widthPx: number, hasDots: boolean): Head {
  if (names.every((name) => /^S\d\d?$/.test(name))) return { px: MIN_HEAD_PX, names };
  const besides = hasDots ? 28 : 10;
  const fitting = fittedNames(names, FONT_PX, Math.max(MIN_HEAD_PX, widthPx * MAX_HEAD) - besides);
  const px = Math.max(MIN_HEAD_PX, ...fitting.map((name) => Math.ceil(nameWidth(name, FONT_PX)) + besides));
  return { px, names: fitting };
}

/** The visible part of the logs. */
export interface Columns {
  t: CoreStrings;
  rows: readonly LogRow[];
  /** The cells of each row. */
  cells: readonly (readonly Cell[])[];
  first: number;
  count: number;
  /** The width that the cells of a row share. */
  roomPx: number;
  /** The marks that are shown as letters. */
  marks: readonly IndexPointer[];
  highlight: Highlight;
  hasNotes: boolean;
  compact: boolean;
  /** The lines of text in a cell. With 2, a command is below its term. With 3, it may also break. */
  lines: number;
}

/** What the cells of highlighted entries show, or those of the others. */
interface Form {
  /**
   * `bare`: the name, without the term where the entry before has the same. `command`: every name but "no-op". `short`: the
   * same in their shortest forms. `members`: only those of configurations.
   */
  name: 'all' | 'short' | 'members' | 'command' | 'bare' | 'none';
  /** The place in `tracesOf`. 3 is a sliver. */
  trace: 0 | 1 | 2 | 3;
}

type Level = readonly [highlighted: Form, other: Form];

const named = (trace: Form['trace']): Form => ({ name: 'all', trace });
const TERM_ONLY: Form = { name: 'none', trace: 2 };
const ALL_NAMES: Level = [named(1), named(2)];
const SHORT_NAMES: Level = [named(1), { name: 'short', trace: 2 }];
const BARE = ([1, 2, 3] as const).map((trace): Level => [{ name: 'bare', trace }, TERM_ONLY]);
/** The fullest first. Highlighted entries never lose their names. */
const LEVELS: readonly Level[] = [
  [named(0), named(0)],
  [named(1), named(1)],
  ALL_NAMES,
  [named(1), { name: 'command', trace: 2 }],
  SHORT_NAMES,
  [named(1), { name: 'members', trace: 2 }],
  [named(1), TERM_ONLY],
  ...BARE,
];

/** Places in `snapshotForms`, counted from its end. */
const SNAPSHOT_FORMS = [-5, -4, -3, -2, -1];
const SHORT_WITH_STATE = -4;

export const fitsAllNames = (columns: Columns): boolean => fits(needsOf(columns, ALL_NAMES), columns);

/** Whether the highlighted entries say as much as they could if the columns around them were left out. */
export function fitsHighlight(columns: Columns): boolean {
  const { rows, cells, first, highlight } = columns;
  const meant = rows.flatMap(({ id }, i) => cells[i]?.filter((cell) => isMeant(highlight, id, cell)) ?? []);
  const from = Math.min(...meant.map((cell) => cell.first));
  const to = Math.max(...meant.map((cell) => cell.last));
  const best = BARE.map((level) => needsOf(columns, level)).find((needs) =>
    fits(needs.slice(from - first, to - first + 1), columns),
  );
  return best !== undefined && fits(best, columns);
}

/** The fullest level that fits, and what its columns need. Snapshots get the room that is left once all entries have their names. */
function bestFit(columns: Columns): { level: number; needs: number[] | undefined } {
  const level = LEVELS.findIndex((one) => fits(needsOf(columns, one), columns));
  const chosen = LEVELS[level];
  if (!chosen) return { level: LEVELS.length, needs: undefined };
  const forms = level <= LEVELS.indexOf(ALL_NAMES) ? SNAPSHOT_FORMS : [-1];
  return { level, needs: forms.map((form) => needsOf(columns, chosen, form)).find((needs) => fits(needs, columns)) };
}

/** The fewest lines, up to those of `columns`, with which the cells say the most. */
export function linesNeeded(columns: Columns): number {
  const hasState = columns.rows.some(({ snapshotState }) => snapshotState);
  const losses = Array.from({ length: columns.lines }, (_, i) => {
    const choice = { ...columns, lines: i + 1 };
    const lacksState = hasState && !fits(needsOf(choice, ALL_NAMES, SHORT_WITH_STATE), choice);
    return Math.max(bestFit(choice).level, LEVELS.indexOf(ALL_NAMES)) + (lacksState ? 0.5 : 0);
  });
  return losses.indexOf(Math.min(...losses)) + 1;
}

export function columnWidths(columns: Columns): number[] {
  const { roomPx, count } = columns;
  return evenWidths(bestFit(columns).needs ?? Array(count).fill(0), roomPx);
}

/** Equal columns, except that one with a long text takes room from the others. */
function evenWidths(needs: readonly number[], roomPx: number): number[] {
  let count = needs.length;
  for (const need of needs.toSorted((a, b) => b - a)) {
    if (need <= roomPx / count) break;
    roomPx -= need;
    count--;
  }
  return needs.map((need) => Math.floor(Math.max(need, roomPx / count)));
}

/** A highlighted index may hold only an overwritten entry. */
export const isMeant = (highlight: Highlight, server: number, cell: Cell): boolean =>
  isHighlighted(highlight, server, cell) || hasEntry(highlight, server, cell.first, cell.last);

export const marksOf = ({ marks }: Columns, cell: Cell): IndexPointer[] =>
  cell.marks.filter((mark) => marks.includes(mark));

export const textPx = (text: string): number => widthOf(text, FONT_PX, 'tight');

/** The width of an entry with its padding, borders and the gap to the next one. Without a term, those are narrower. */
export function entryPx(columns: Columns, term: number | null, name: string, kind?: LogEntryView['kind']): number {
  const { lines } = columns;
  if (lines === 1) return term === null ? textPx(name) + 7 : oneLinePx(columns, term, name);
  const texts = [String(term ?? ''), ...(lines > 2 ? linesOfLabel(name, kind) : [name])];
  return Math.max(oneLinePx(columns, term ?? 0, ''), ...texts.map((text) => textPx(text) + 7));
}

const oneLinePx = ({ compact }: Columns, term: number, name: string): number =>
  textPx(name === String(term) ? name : `${term} ${name}`.trim()) + (compact ? 11 : 16);

export const snapshotFormsOf = ({ t, lines }: Columns, { log, snapshotState = '' }: LogRow): SnapshotForm[] =>
  snapshotForms(log, snapshotState, lines > 1, t);

export const snapshotPx = ({ lines }: SnapshotForm): number => Math.max(...lines.map(textPx)) + 8;

/** Whether an entry may go without its term, because the one to its left shows the same. */
export function repeatsTerm({ log }: LogRow, index: number, first: number): boolean {
  const termAt = (at: number) => log.entries[at - log.firstIndex]?.term;
  return index > first && termAt(index - 1) === termAt(index);
}

/** The forms of an overwritten entry with their widths, the fullest first: with a remark, with its text, and its term alone. */
export function tracesOf(
  columns: Columns,
  { entry, was }: Overwritten,
): { text: string; remark: string; px: number }[] {
  const { t } = columns;
  return [
    [entry.text, was === 'uncommitted' ? '' : t.logs.was[was]],
    [entry.text, ''],
    ['', ''],
  ].map(([text = '', remark = '']) => ({ text, remark, px: oneLinePx(columns, entry.term, `${text} ${remark}`) + 1 }));
}

const fits = (needs: readonly number[], { roomPx }: Columns): boolean =>
  needs.reduce((sum, need) => sum + need, 0) <= roomPx;

function needsOf(columns: Columns, [highlighted, other]: Level, snapshotForm = -1): number[] {
  const { rows, cells, first, count, highlight, hasNotes } = columns;
  const needs = Array.from({ length: count }, () => widthOf(String(first + count - 1), FONT_PX) + 6);
  const need = (index: number, px: number) => {
    needs[index - first] = Math.max(needs[index - first] ?? 0, Math.ceil(px));
  };
  for (const [i, row] of rows.entries())
    for (const cell of cells[i] ?? []) {
      const px = cellPx(columns, row, cell, isMeant(highlight, row.id, cell) ? highlighted : other, snapshotForm);
      for (let index = cell.first; index <= cell.last; index++) need(index, px / (cell.last - cell.first + 1));
    }
  const end = Math.max(...rows.map(({ lastIndex }) => lastIndex + 1), first);
  if (hasNotes)
    need(
      end,
      rows.some(({ badge, lastIndex }) => badge === 'oldLeader' && lastIndex + 1 === end) ? OLD_NOTE_PX : NOTE_PX,
    );
  return needs;
}

function cellPx(columns: Columns, row: LogRow, cell: Cell, { name, trace }: Form, snapshotForm: number): number {
  const { overwritten } = cell;
  const tracePx = overwritten ? (tracesOf(columns, overwritten)[trace]?.px ?? SLIVER_PX) : 0;
  const besides = tracePx + marksOf(columns, cell).length * MARK_PX;
  if (cell.kind === 'empty') return besides;
  if (cell.kind === 'snapshot') {
    const [form] = snapshotFormsOf(columns, row).slice(snapshotForm);
    return besides + (form && name !== 'none' ? snapshotPx(form) : 0);
  }
  const { term, kind, index } = cell.entry;
  const labels = row.labels.get(index) ?? [];
  const ownPx = (shown: number | null, text: string) => entryPx(columns, shown, text, kind);
  if (name === 'bare')
    return besides + ownPx(repeatsTerm(row, index, columns.first) ? null : term, labels.at(-1) ?? '');
  const isNamed =
    name === 'all' || (name === 'members' ? kind === 'configuration' : name !== 'none' && kind !== 'noop');
  const label = (isNamed && labels.at(name === 'all' || name === 'command' ? 0 : -1)) || '';
  return besides + ownPx(term, label);
}
