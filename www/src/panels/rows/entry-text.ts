// How a command is written in a cell, and how wide that cell is.

import type { LogEntryView } from '../../model/index.js';
import type { Measure } from '../../ui/graphics/measure.js';
import { twoLines } from '../../ui/logs/labels.js';
import { most } from './lists.js';
import { SMALL } from './pen.js';

/** An entry whose text is its label. That is empty if it shows only its term. */
export type EntryText = Pick<LogEntryView, 'index' | 'term' | 'kind' | 'text'>;

export interface CellStyle {
  /** `line`: `key = value`. `value`: the header names the story's only key. `stack`: two lines. */
  form: 'line' | 'value' | 'stack';
  /** In two lines, `=` follows the key, because the values are longer. */
  isSignAbove: boolean;
  font: number;
  pad: number;
  measure: Measure;
}

/** Between two cells. */
export const GAP = 3;
const MAX_CELL = 280;

export function pairOf({ kind, text }: EntryText): [key: string, value: string] | undefined {
  const [, key, value] = (kind === 'command' && /^([^=]*[^=+\s])=(.*)$/s.exec(text)) || [];
  return key === undefined ? undefined : [key, value || '""'];
}

export function linesOf(entry: EntryText, { form, isSignAbove, pad }: CellStyle): string[] {
  const pair = pairOf(entry);
  if (!pair) {
    const breaks = form === 'stack' || (entry.kind === 'configuration' && pad < 6);
    return breaks ? twoLines(entry.text).map((line) => line.trim()) : [entry.text];
  }
  const [key, value] = pair;
  if (form === 'stack') return isSignAbove ? [`${key} =`, value] : [key, `= ${value}`];
  return [form === 'value' ? value : `${key} = ${value}`];
}

/** The size of an entry's last line. The line above it is small. */
export const fontOf = ({ kind }: EntryText, lines: number, { font }: CellStyle): number =>
  kind === 'command' ? Math.min(font, lines > 1 ? 12 : 13) : SMALL;

export const tabPx = (term: number, { measure, pad }: CellStyle): number =>
  Math.round(measure(String(term), SMALL)) + (pad > 5 ? 10 : 7);

/** The width of a column that shows only a term, below its index. */
export const foldedPx = ({ index, term }: Pick<EntryText, 'index' | 'term'>, { measure }: CellStyle): number =>
  Math.ceil(Math.max(measure(String(term), SMALL) + 8, measure(String(index), SMALL, true))) + GAP;

/** The width of a column that shows the entry whole. */
export function wholePx(entry: EntryText, style: CellStyle, lines = linesOf(entry, style)): number {
  if (!entry.text) return foldedPx(entry, style);
  const font = fontOf(entry, lines.length, style);
  const px = most(lines.map((line, i) => style.measure(line, i < lines.length - 1 ? SMALL : font)));
  const whole = Math.ceil(px) + tabPx(entry.term, style) + 2 * style.pad + GAP;
  return Math.min(MAX_CELL, Math.max(whole, foldedPx(entry, style)));
}

/** The width that an entry needs where it shares its cell with an overwritten one. */
export const oneLinePx = (entry: EntryText, style: CellStyle): number =>
  wholePx(entry, { ...style, font: SMALL, pad: style.pad > 5 ? style.pad : 2 }, [linesOf(entry, style).join(' ')]);
