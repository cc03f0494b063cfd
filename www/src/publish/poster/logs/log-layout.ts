// How wide the columns of the logs are in a poster or a picture, and how their texts are broken into lines.

import { linesOfLabel, shortened } from '../../../panels/logs/labels.js';
import { measure, wrapped } from '../../../ui/graphics/text.js';
import type { Cell } from './log-content.js';

/** A cell is wider only if its text needs it. */
export const USUAL_CELL = 72;
/** In a picture, a longer command continues on further lines, up to `MAX_LINES`. */
const MAX_CELL = 220;
const MAX_LINES = 8;
const PADDING = 11;

/** The entries of all servers at one index. */
export interface Column {
  index: number;
  cells: Cell[];
  width: number;
}

/** Columns that stand side by side. */
export interface Band {
  columns: Column[];
  /** The lines of text in a cell. With more than one, a command is below its term. */
  lines: number;
}

export const totalWidth = (columns: Column[]): number => columns.reduce((sum, { width }) => sum + width, 0);
export const termWidth = ({ entry }: Cell): number => measure(String(entry.term), 11, true) + 4;
export const textWidth = (lines: string[]): number =>
  Math.ceil(Math.max(...lines.map((line) => measure(line, 11)))) + PADDING;

function cellWidth(cell: Cell, text: string, lines: number): number {
  if (lines === 1) return Math.ceil(termWidth(cell)) + textWidth([text]);
  return textWidth(lines > 2 ? linesOfLabel(text, cell.entry.kind) : [text]);
}

/** A column with room for one form of its texts. `form` is a place in `texts`. */
export function widened(column: Column, form: number, lines: number, most = Number.POSITIVE_INFINITY): Column {
  const needs = column.cells.map((cell) => {
    const text = cell.texts.at(form) ?? cell.texts[0];
    return text ? cellWidth(cell, text, lines) : 0;
  });
  return { ...column, width: Math.max(column.width, Math.min(most, Math.max(...needs))) };
}

/** One band with the fewest lines in which every entry has its text. Longer forms are for all columns or for none. */
export function wholeBand(columns: Column[], room: number, maxLines: number): Band | undefined {
  for (let lines = 1; lines <= maxLines; lines++)
    for (const form of [0, -2, -1]) {
      const wide = columns.map((column) => widened(column, form, lines));
      if (totalWidth(wide) <= room) return { columns: wide, lines };
    }
  return undefined;
}

/** As many bands as it takes to give every entry its full text. */
export function wrappedBands(columns: Column[], room: number): Band[] {
  const bands: Column[][] = [];
  for (const column of columns.map((one) => widened(one, 0, 2, Math.min(room, MAX_CELL)))) {
    const last = bands.at(-1);
    if (last && totalWidth(last) + column.width <= room) last.push(column);
    else bands.push([column]);
  }
  return bands.map((band) => {
    const counts = band.flatMap(({ cells, width }) =>
      cells.map(({ texts: [text = ''] }) => wrapped(text, 11, width - PADDING).length),
    );
    return { columns: band, lines: 1 + Math.min(MAX_LINES, Math.max(0, ...counts)) };
  });
}

/** One band that is too narrow for all texts. Room goes to highlighted entries, then to configurations, commands and no-ops, the latest first. */
export function crowdedBand(columns: Column[], room: number, lines: number): Band {
  const rankOf = ({ isMeant, entry }: Cell) =>
    isMeant ? 3 : entry.kind === 'configuration' ? 2 : Number(entry.kind !== 'noop');
  const rank = ({ cells }: Column) => Math.max(0, ...cells.map(rankOf));
  const result = columns.map((column) => ({ ...column }));
  for (const column of result.toReversed().sort((a, b) => rank(b) - rank(a))) {
    const free = room - totalWidth(result) + column.width;
    const { width } = widened(column, -1, lines, rank(column) === 3 ? free : Math.floor(room / 2));
    if (width <= free) column.width = width;
  }
  const counts = result.flatMap(({ cells, width }) => cells.map((cell) => textIn(cell, width, lines).length));
  return { columns: result, lines: Math.min(lines, 1 + Math.max(0, ...counts)) };
}

/** Uses the room that is left to make the columns as even as possible. */
export function evened({ columns, lines }: Band, room: number): Band {
  const atLeast = (floor: number) => columns.map((column) => ({ ...column, width: Math.max(column.width, floor) }));
  let floor = USUAL_CELL;
  while (floor > 0 && totalWidth(atLeast(floor)) > room) floor--;
  return { columns: atLeast(floor), lines };
}

/** The lines of a cell's text. One that does not fit ends in "…". */
export function textIn(cell: Cell, width: number, lines: number): string[] {
  const shortest = cell.texts.at(-1);
  if (!shortest) return [];
  const fits = (text: string) => cellWidth(cell, text, Math.min(lines, 2)) <= width;
  for (const text of cell.texts) {
    if (fits(text)) return [text];
    const broken = linesOfLabel(text, cell.entry.kind);
    if (lines > 2 && textWidth(broken) <= width) return broken;
  }
  const cut = (text: string) => (cell.entry.kind !== 'noop' && shortened(text, fits)) || '…';
  if (lines <= 2 || width < USUAL_CELL) return [cut(shortest)];
  const all = wrapped(shortest, 11, width - PADDING);
  return all.length < lines ? all : [...all.slice(0, lines - 2), cut(all.slice(lines - 2).join(' '))];
}
