// Which indexes of long logs get a column of their own. The others are folded. This needs no DOM.

import { shortened } from '../../../util/shorten.js';
import { contains, type Span } from '../axis.js';
import { textPx } from '../columns.js';

/** One index with its entries, or a fold of one or more indexes. */
export interface Column extends Span {
  isFold: boolean;
  px: number;
}

/** The indexes that compete for room. */
export interface Candidates {
  first: number;
  /** The end of the longest log. */
  last: number;
  /** Those that a violation names. */
  violated: readonly number[];
  /** Those that were just overwritten. They may lie beyond `last`. */
  overwritten: readonly Span[];
  /** The first index at which each log contradicts the reference, and the first that each lacks. */
  conflicts: readonly number[];
  missing: readonly number[];
  configurations: readonly number[];
  /** Those that the user has selected, or moved the keyboard to. */
  selected?: readonly number[];
  /** The end of the fold that the user has clicked. */
  opened?: number | undefined;
  /** Indexes that were folded a moment ago. Spare room does not bring them back, because they would flicker. */
  justFolded?: { has(index: number): boolean };
}

/** The widths that the column of an index can have, ascending: from its terms alone to all its labels. */
export type Widths = (index: number) => readonly [terms: number, labelled: number, full: number];

/** A configuration entry among this many last entries outranks the recent commands. */
const RECENT_ENTRIES = 10;
/** No column is narrower, which bounds how many are worth measuring. */
const MIN_COLUMN_PX = 20;
const [TERMS, LABELLED, FULL] = [0, 1, 2] as const;

export const lastOf = ({ first, count }: Span): number => first + count - 1;
export const rangeText = (span: Span): string => (span.count > 1 ? `${span.first}–${lastOf(span)}` : `${span.first}`);
export const totalPx = (columns: readonly Column[]): number => columns.reduce((sum, { px }) => sum + px, 0);
export const isUnfolded = (columns: readonly Column[], index: number): boolean =>
  columns.some((column) => !column.isFold && contains(column, index));

export function layOutColumns(candidates: Candidates, roomPx: number, widths: Widths): Column[] {
  const { first, last, violated, overwritten, conflicts, missing, selected = [], opened, justFolded } = candidates;
  const end = Math.max(last, ...overwritten.map(lastOf));
  const most = Math.ceil(roomPx / MIN_COLUMN_PX);
  const exists = (index: number) => first <= index && index <= end;
  let shown = new Map<number, number>();
  /** Shows all of these indexes, or none. Neighbours may fit only together, since they then need no fold between them. */
  const show = (indexes: readonly number[], form: 0 | 1 | 2 = LABELLED): boolean => {
    const next = new Map(shown);
    for (const index of indexes.filter(exists)) next.set(index, Math.max(next.get(index) ?? 0, widths(index)[form]));
    const fits = totalPx(withFolds(next, first, end)) <= roomPx || (shown.size === 0 && next.size === 1);
    if (fits) shown = next;
    return fits;
  };
  const offer = (index: number) => exists(index) && (shown.has(index) || !justFolded?.has(index)) && show([index]);

  // These lose their labels before any of them is folded.
  const starts = overwritten.map((span) => Math.max(first, span.first));
  const required = [...selected, opened ?? 0, ...violated.slice(0, most), ...starts, last];
  for (const index of required) show([index], TERMS);
  for (const span of overwritten)
    if (span.count <= most)
      show(
        Array.from({ length: span.count }, (_, i) => span.first + i),
        TERMS,
      );
  for (const index of [...shown.keys()]) show([index]);
  // A truncation that does not fit as a whole shows its first entries.
  for (const span of overwritten)
    for (let index = Math.max(first, span.first); contains(span, index) && show([index], TERMS); index++);
  for (const index of [...shown.keys()]) show([index], FULL);

  if (opened === undefined) {
    const change = candidates.configurations.slice(-2);
    const recent = change.filter((index) => index > last - RECENT_ENTRIES);
    for (const index of conflicts) show([index]);
    for (const index of [...recent, ...missing, last - 1]) offer(index);
    // Half of an old joint change would look like one that is still under way.
    if (!change.some((index) => justFolded?.has(index))) show(change);
  }
  for (let index = opened ?? last; offer(index); index--);
  for (let index = opened ?? last; offer(index); index++);
  for (const index of [...shown.keys()]) show([index], FULL);
  return fill(withFolds(shown, first, end), roomPx);
}

/** The columns of the shown indexes, and a fold in each gap. A fold is as wide as its heading. */
function withFolds(shown: ReadonlyMap<number, number>, first: number, last: number): Column[] {
  const columns: Column[] = [];
  let next = first;
  for (const index of [...shown.keys(), last + 1].sort((a, b) => a - b)) {
    const gap = { first: next, count: index - next };
    if (gap.count > 0)
      columns.push({ ...gap, isFold: true, px: Math.ceil(textPx(rangeText(gap).replace(/\d/g, '0'))) + 8 });
    if (index <= last) columns.push({ first: index, count: 1, isFold: false, px: shown.get(index) ?? 0 });
    next = index + 1;
  }
  return columns;
}

/** The longest fold takes the spare room, so that the newest entry always ends at the right edge. */
function fill(columns: Column[], roomPx: number): Column[] {
  const sparePx = Math.max(0, roomPx - totalPx(columns));
  const [longest] = columns.filter(({ isFold }) => isFold).sort((a, b) => b.count - a.count);
  const growing = longest && longest.count > 1 ? [longest] : columns;
  for (const column of growing) column.px += Math.floor(sparePx / growing.length);
  return columns;
}

const MAX_LABEL_PX = 84;

/** A long command loses the end of its key first, because the value is what tells writes apart. */
export function briefCommand(label: string): string {
  const cut = (text: string, px: number) =>
    (textPx(text) > px && shortened(text, (start) => textPx(start) <= px)) || text;
  if (textPx(label) <= MAX_LABEL_PX) return label;
  const [, key, value = ''] = /^(.+?)(\+?=.*)$/s.exec(label) ?? [];
  if (!key) return cut(label, MAX_LABEL_PX);
  const start = cut(key, MAX_LABEL_PX / 2);
  return start + cut(value, MAX_LABEL_PX - textPx(start));
}
