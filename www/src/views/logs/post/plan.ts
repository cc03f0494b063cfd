// Lays out the logs of a post, for its figure, its poster and its pictures. fit.ts adapts the layout to a step.

import { abridged, OMITTED } from '../../../ui/graphics/abridge.js';
import type { Measure } from '../../../ui/graphics/measure.js';
import { fittedNames } from '../../../ui/graphics/names.js';
import { wrapped } from '../../../ui/graphics/text.js';
import { linesOfLabel } from '../../shared/logs/labels.js';
import type { Span } from '../axis.js';
import type { StoryColumn, StoryEntry, StoryLogs } from './story-logs.js';

/** The size of terms, struck commands, indexes and the legend. */
export const SMALL = 11;
export const NAME_FONT = 12;
export const INDEXES_PX = 18;
export const LEGEND_LINE_PX = 16;
/** Between two cells, in both directions. */
export const GAP = 3;
/** From a cell's edge to its text: the border, and 2 px. */
export const INSET = 3;
/** What a column has besides its text. */
export const PADDING = GAP + 2 * INSET;
export const LETTER_PX = 13;
/** The room for the mark of columns that are left out. */
export const EDGE_PX = 11;
/** The room for a role's letter before a name. */
export const DOT_PX = 19;
/** In a lower row, nothing fits above a command. */
export const LOW_ROW_PX = 21;

/** The legend gives way before the rows get lower than this. */
export const TIGHT_ROW_PX = 14;
/** The lines that are kept free for the legend, if the rows can spare them. */
export const LEGEND_LINES = 3;

const MIN_ROW_PX = 8;
const MIN_HEAD_PX = 34;
/** The part of the width that names may take. */
const MAX_HEAD = 0.3;
/** A cell that has only a term. */
const MIN_COLUMN_PX = 18;
/** In a picture, a command continues on further lines beyond this width. */
const MAX_LINE_PX = 210;
const MAX_LINES = 8;
/** A poster is scaled to its figure's width. So all widths in one of these ranges are decided as the first, and stretched. */
const WIDTHS = [
  [313, 400],
  [610, 760],
] as const;

export interface LogsSize {
  width: number;
  /** `Infinity` for a picture, which grows. */
  height: number;
  /** Without the ring, the rows say what each server is. */
  showsRoles: boolean;
  /** The rows to keep free for servers that a reader can add. */
  rows?: number;
}

/** How the entries are written. */
export interface EntryType {
  font: number;
  /** The most lines of a command. */
  lines: number;
  /** In a row without room above its command, a struck command is a tag on the cell's edge. Otherwise it is beside its successor. */
  hasTags: boolean;
  /** A line is cut at this width, unless a caption names it. */
  mostPx: number;
  rowPx: number;
  /** Whether the term stands above the command, and not beside it. */
  isTermAbove: boolean;
}

interface Choice extends Partial<Pick<EntryType, 'font' | 'lines' | 'hasTags'>> {
  /** The term is above the command even if that leaves no space between them. */
  isTight?: boolean;
}

export interface LogsLayout extends EntryType {
  story: StoryLogs;
  measure: Measure;
  width: number;
  size: LogsSize;
  choice: Choice;
  rows: number;
  /** The free lines below the rows, which are centered together with up to `LEGEND_LINES` of them. */
  legendLines: number;
  head: { px: number; names: readonly string[] };
  /** A role follows its log in words, or precedes the name as a letter. */
  roles: 'words' | 'letters' | null;
  /** The width that the columns share, before they are stretched. */
  roomPx: number;
  stretch: number;
  /** The width of each column by its index, before it is stretched. */
  columns: ReadonlyMap<number, number>;
  /** No column is narrower. */
  leastPx: number;
  /** Whether all columns of the story are in view together. */
  isWhole: boolean;
}

/** The height of a row whose text keeps clear of its borders. */
export const leastRowPx = (font: number, lines: number, isTermAbove: boolean): number =>
  GAP + 2 * INSET + (isTermAbove ? 9 : 0) + lines * (font + 1) - 1;

/** A row that has room is this much higher than it must be. */
export const roomyRowPx = (font: number, lines: number): number => leastRowPx(font, lines, true) + 3;

/** The height of a cell. Low rows are closer together. */
export const cellPxOf = ({ rowPx }: EntryType): number => rowPx - (rowPx < 17 ? 1 : GAP);

/** The lowest rows have smaller type. */
export const fontIn = ({ rowPx }: EntryType, size: number): number => Math.min(size, rowPx - 1);

export const rolesPxOf = ({ roles }: StoryLogs, { measure }: Pick<LogsLayout, 'measure'>): number =>
  Math.ceil(Math.max(0, ...[...roles].map((role) => measure(role, SMALL)))) + 8;

/**
 * The first type in which the whole story fits, beginning with that of `like`. If none does, a figure shows a window of the
 * columns, and a picture wraps them.
 */
export function layOutLogs(story: StoryLogs, size: LogsSize, measure: Measure, like?: LogsLayout): LogsLayout {
  const { width, height, showsRoles } = size;
  const isPicture = height === Infinity;
  const decidedPx = (!isPicture && WIDTHS.find(([least, most]) => least <= width && width <= most)?.[0]) || width;
  const rows = Math.max(1, story.rows, size.rows ?? 0);
  const rowPxAbove = (legendLines: number) => Math.floor((height - INDEXES_PX - legendLines * LEGEND_LINE_PX) / rows);
  const tallest = rowPxAbove(1) >= TIGHT_ROW_PX ? rowPxAbove(1) : Math.max(MIN_ROW_PX, rowPxAbove(0));
  const rolesPx = rolesPxOf(story, { measure });
  const last = Math.max(story.first, ...story.columns.keys());

  function attempt(roles: LogsLayout['roles'], choice: Choice, cuts = false): LogsLayout {
    const { font = SMALL, lines = 1, hasTags = true, isTight = false } = choice;
    const head = headOf(story.names, decidedPx, roles === 'letters', measure);
    const besides = head.px + (roles === 'words' ? rolesPx : 0);
    const roomPx = Math.max(2 * MIN_COLUMN_PX, decidedPx - besides);
    const isTermAbove = tallest >= leastRowPx(SMALL, lines, true) - (isTight ? 2 : 0);
    // The legend gets further lines before the rows get more than they need.
    const leastPx = Math.max(isTermAbove ? 0 : 24, leastRowPx(font, lines, isTermAbove));
    const wanted = Math.min(roomyRowPx(font, lines), Math.max(leastPx, rowPxAbove(LEGEND_LINES)));
    const rowPx = Math.min(tallest, wanted);
    const mostPx = !cuts ? Infinity : isPicture ? Math.min(MAX_LINE_PX, roomPx - PADDING) : roomPx / 2;
    const type = { font, lines, hasTags, mostPx, rowPx, isTermAbove };
    const needs = [...story.columns]
      .filter(([index]) => index >= story.first)
      .map(([index, column]) => [index, columnPx(index, column, { ...type, measure, story })] as const);
    const unseen = last - story.first + 1 - needs.length;
    const total = (least: number) => needs.reduce((sum, [, px]) => sum + Math.max(px, least), unseen * least);
    const isWhole = total(MIN_COLUMN_PX) <= roomPx;
    let least = isWhole ? Math.max(48, Math.min(72, Math.floor(roomPx / 6))) : MIN_COLUMN_PX + 4;
    while (isWhole && total(least) > roomPx) least--;
    const freeLines = isPicture ? 0 : Math.max(0, Math.floor((height - INDEXES_PX - rows * rowPx) / LEGEND_LINE_PX));
    const widest = isWhole || isPicture ? roomPx : roomPx - EDGE_PX;
    return {
      ...type,
      ...{ story, measure, size, choice, width, rows, head, roles, roomPx, isWhole },
      legendLines: Math.min(freeLines, Math.floor((freeLines + LEGEND_LINES) / 2)),
      stretch: Math.max(1, (width - besides) / roomPx),
      columns: new Map(needs.map(([index, px]) => [index, Math.min(widest, Math.max(least, px))])),
      leastPx: least,
    };
  }

  // A picture takes a further band before it breaks a command.
  const lines = !isPicture && tallest >= leastRowPx(SMALL, 2, false) ? 2 : 1;
  const fitsRows = (font: number) =>
    font === SMALL || tallest >= leastRowPx(font, 1, tallest >= leastRowPx(SMALL, 1, true));
  const fonts = [13, 12, SMALL].filter((font) => fitsRows(font) && font <= (like?.font ?? font));
  const tight = [{ isTight: true }, { lines, isTight: true }];
  const types: Choice[] = [
    ...(like ? [like.choice] : []),
    ...fonts.map((font) => ({ font, hasTags: false })),
    {},
    { lines },
    ...tight,
  ];
  const choices: LogsLayout['roles'][] = !showsRoles ? [null] : isPicture ? ['words'] : ['words', 'letters'];
  for (const roles of choices)
    for (const type of types) {
      const layout = attempt(roles, type);
      if (layout.isWhole) return layout;
    }
  const roles = choices.at(-1) ?? null;
  // Types are compared before commands are cut, which would make them equally wide.
  const totalPx = (type: Choice) => [...attempt(roles, type).columns.values()].reduce((sum, px) => sum + px, 0);
  const crowded: Choice[] = isPicture ? [{ lines: MAX_LINES }] : [{}, { lines }, ...tight];
  const narrowest = crowded.reduce((best, type) => (totalPx(type) < totalPx(best) ? type : best));
  return attempt(roles, narrowest, true);
}

function headOf(all: readonly string[], widthPx: number, hasLetters: boolean, measure: Measure): LogsLayout['head'] {
  const besides = 4 + EDGE_PX + (hasLetters ? DOT_PX : 0);
  const widthOf = (name: string) => measure(name, NAME_FONT, true);
  const names = fittedNames(all, NAME_FONT, Math.max(30, widthPx * MAX_HEAD - besides), widthOf);
  return { px: Math.max(MIN_HEAD_PX, Math.ceil(Math.max(0, ...names.map(widthOf))) + besides), names };
}

type Writing = EntryType & Pick<LogsLayout, 'measure' | 'story'>;

export const indexText = (index: number, { first, isCompacted }: StoryLogs): string =>
  index === first && isCompacted ? `1–${index}` : String(index);

/** What a term takes from the line that it shares with other text. */
export const termPx = (term: number, measure: Measure): number => Math.ceil(measure(String(term), SMALL)) + GAP;

/** What a column has room for: terms, commands with configurations as in `+S4`, whole commands, or struck commands too. */
export type ColumnForm = 'term' | 'short' | 'command' | 'all';

export function columnPx(
  index: number,
  { entries, letters }: StoryColumn,
  writing: Writing,
  form: ColumnForm = 'all',
): number {
  const { font, lines, hasTags, mostPx, rowPx, isTermAbove, measure } = writing;
  const all = [...entries.values()];
  const limited = (px: number, { isNamed }: StoryEntry) => Math.ceil(isNamed && lines <= 2 ? px : Math.min(px, mostPx));
  const ownPx = (entry: StoryEntry) => {
    const label = form !== 'term' && entry.labels.at(form === 'short' ? -1 : 0);
    if (!label) return Math.ceil(measure(String(entry.term), font));
    const parts = lines === 2 ? linesOfLabel(label, entry.kind) : [label];
    const px = limited(Math.max(...parts.map((part) => measure(part, font))), entry);
    return isTermAbove ? Math.max(px, termPx(entry.term, measure)) : px + termPx(entry.term, measure);
  };
  const struckPx = (entry: StoryEntry) => {
    const label = entry.labels[0] && form !== 'all' ? OMITTED : (entry.labels[0] ?? String(entry.term));
    return form === 'term' ? 0 : limited(measure(label, SMALL), entry) + GAP;
  };
  const lettersPx = letters * LETTER_PX;
  const sidePx = Math.max(0, ...all.filter((one) => one.isOverwritten).map(struckPx)) + lettersPx;
  const needs = all.map((entry) => {
    if (rowPx < LOW_ROW_PX || !(isTermAbove || hasTags)) return ownPx(entry) + sidePx;
    const upperPx = sidePx + (entry.labels.length > 0 ? termPx(entry.term, measure) : 0) - GAP;
    return Math.max(ownPx(entry) + (isTermAbove ? 0 : lettersPx), upperPx);
  });
  return Math.max(
    Math.ceil(measure(indexText(index, writing.story), SMALL)) + 4,
    Math.max(sidePx, ...needs) + PADDING,
    MIN_COLUMN_PX,
  );
}

/** The width of a column before it is stretched. An index that the story has not shown has the usual width. */
export const widthAt = ({ columns, leastPx, story, measure }: LogsLayout, index: number): number =>
  columns.get(index) ?? Math.max(leastPx, Math.ceil(measure(indexText(index, story), SMALL)) + 16);

/** The commands that a shortened one must not be mistaken for. */
export const commandsOf = ({ story }: LogsLayout): string[] =>
  [...story.columns.values()].flatMap(({ entries }) => [...entries.values()].flatMap(({ labels }) => labels[0] ?? []));

/** The lines of an entry's command in `px`. There are none if no useful part of it fits. */
export function linesIn(
  layout: LogsLayout,
  { kind, labels }: Pick<StoryEntry, 'kind' | 'labels'>,
  px: number,
): string[] {
  const { font, lines, measure } = layout;
  const fits = (parts: string[]) => parts.length <= lines && parts.every((part) => measure(part, font) <= px);
  const broken = (label: string) => (lines > 1 ? linesOfLabel(label, kind) : [label]);
  const usable = lines > 2 ? labels.slice(0, 1) : labels;
  const whole = usable.flatMap((label) => [[label], broken(label)]).find(fits);
  const label = usable.at(-1);
  if (whole || !label || kind === 'noop') return whole ?? [];
  const linesOf = (text: string) => (lines > 2 ? wrapped(text, font, px) : broken(text));
  const text = abridged(label, (part) => fits(linesOf(part)), commandsOf(layout));
  return text === OMITTED ? [] : linesOf(text);
}

/** How many columns fit, counted from `from` in one direction. `end` is the last index that has anything to draw. */
function fitting(layout: LogsLayout, from: number, step: 1 | -1, end: number): number {
  let [count, px] = [0, 0];
  for (let index = from; index >= layout.story.first && index <= end; index += step) {
    px += widthAt(layout, index);
    // If columns follow, the mark for them needs room.
    if (count > 0 && px > layout.roomPx - (Math.max(from, index) < end ? EDGE_PX : 0)) {
      if (step < 0 || px + widthsOf(layout, index + 1, end) > layout.roomPx) break;
    }
    count++;
  }
  return Math.max(1, count);
}

/** The sum of the widths from `first` to `last`, or `Infinity` if these are more than could fit. */
export function widthsOf(layout: LogsLayout, first: number, last: number): number {
  if ((last - first) * MIN_COLUMN_PX > layout.roomPx) return Infinity;
  let px = 0;
  for (let index = first; index <= last; index++) px += widthAt(layout, index);
  return px;
}

/** The first index of the window that ends with `last`. */
export const firstUpTo = (layout: LogsLayout, last: number, end: number): number =>
  Math.max(layout.story.first, last - fitting(layout, last, -1, end) + 1);

export function windowFrom(layout: LogsLayout, from: number, end: number): Span {
  const first = Math.max(layout.story.first, Math.min(from, firstUpTo(layout, end, end)));
  return { first, count: fitting(layout, first, 1, end) };
}

/** The window nearest to the one from `before` that has as many of the `wanted` indexes as fit, taken in their order. */
export function windowFor(layout: LogsLayout, wanted: readonly number[], before: number, end: number): Span {
  const indexes = wanted.map((index) => Math.min(end, Math.max(layout.story.first, index)));
  let [low, high] = [indexes[0] ?? before, indexes[0] ?? before];
  for (const index of indexes)
    if (firstUpTo(layout, Math.max(high, index), end) <= Math.min(low, index))
      [low, high] = [Math.min(low, index), Math.max(high, index)];
  return windowFrom(layout, Math.min(low, Math.max(before, firstUpTo(layout, high, end))), end);
}

/** The window at a step. It moves only when it must, from each caption to the next. */
export function windowAt(layout: LogsLayout, step: number, wanted: readonly number[], end: number): Span {
  let { first } = layout.story;
  for (const caption of layout.story.captions.filter((one) => one.step < step))
    first = windowFor(layout, caption.wanted, first, Math.max(first, ...caption.wanted)).first;
  return windowFor(layout, wanted, first, end);
}
