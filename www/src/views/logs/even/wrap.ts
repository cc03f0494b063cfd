// Fits an entry's label into a column of a given width. This needs no DOM.

import { widthOf } from '../../../ui/graphics/letters.js';
import type { Measure } from '../../../ui/graphics/measure.js';
import { graphemes } from '../../../util/graphemes.js';

/** How many lines of text a row has. */
export type LineCount = 1 | 2;

/** The width of a text in the site's font. */
export const estimate: Measure = (text, sizePx, isBold) => widthOf(text, sizePx, isBold ? 'bold' : 'tight');

/** The fewest lines on which a label is whole. If there are none, its key and its value are each abridged. */
export function wrap(
  label: string,
  term: number,
  lineCount: LineCount,
  columnPx: number,
  measure = estimate,
): string[] {
  const roomPx = columnPx - framePx(term, measure);
  const whole = formsOf(label, lineCount, measure).find((form) => formPx(form, measure) <= roomPx);
  if (whole) return whole;
  const [form = [label]] = lineCount > 1 ? [...brokenAt(label, BEFORE_VALUE), ...brokenAt(label, AFTER_SEPARATOR)] : [];
  return form.map((line) => cut(line, fontPx(form), roomPx, measure));
}

/** The narrowest column in which a label is whole. It is infinite for a label that no column could hold. */
export const leastColumnPx = (label: string, term: number, lineCount: LineCount, measure = estimate): number =>
  framePx(term, measure) + Math.min(...formsOf(label, lineCount, measure).map((form) => formPx(form, measure)));

/** At most `length` characters: mostly the start of a text, and a little of its end, where a counter would differ. */
export function abridge(text: string, length: number): string {
  const letters = graphemes(text);
  if (letters.length <= length) return text;
  const end = Math.floor(length * END_SHARE);
  return `${letters.slice(0, length - end - 1).join('')}…${letters.slice(letters.length - end).join('')}`;
}

/** A label on one line, and then on two, the most even first. */
function formsOf(label: string, lineCount: LineCount, measure: Measure): string[][] {
  if (label.length > MAX_WHOLE_LENGTH) return [];
  const broken = lineCount > 1 ? [...brokenAt(label, BEFORE_VALUE), ...brokenAt(label, AFTER_SEPARATOR)] : [];
  return [[label], ...broken.sort((a, b) => formPx(a, measure) - formPx(b, measure))];
}

const brokenAt = (label: string, pattern: RegExp): string[][] =>
  [...label.matchAll(pattern)].map(({ index }) => [label.slice(0, index), label.slice(index)]);

function cut(line: string, sizePx: number, roomPx: number, measure: Measure): string {
  if (measure(line, sizePx) <= roomPx) return line;
  let text = line;
  for (let length = MAX_CUT_LENGTH; length >= MIN_CUT_LENGTH; length--) {
    text = abridge(text, length);
    if (measure(text, sizePx) + ELLIPSIS_EXTRA_PX <= roomPx) break;
  }
  return text;
}

const fontPx = (form: readonly string[]): number => (form.length > 1 ? TWO_LINES_FONT_PX : ONE_LINE_FONT_PX);
const formPx = (form: readonly string[], measure: Measure): number =>
  Math.max(...form.map((line) => measure(line.trimEnd(), fontPx(form))));
const framePx = (term: number, measure: Measure): number =>
  FRAME_PX + Math.ceil(measure(String(term), ONE_LINE_FONT_PX, true));

const BEFORE_VALUE = /(?<=[^+])\+?=/g;
const AFTER_SEPARATOR = /(?<=[ ,:/_.-])\S/g;

/** As in even.css. */
const ONE_LINE_FONT_PX = 12;
const TWO_LINES_FONT_PX = 11;
/** What a cell needs besides its label and the digits of its term: the rule, the border and the gaps. */
const FRAME_PX = 9;
/** An ellipsis is this much wider than the average letter for which `widthOf` takes it. */
const ELLIPSIS_EXTRA_PX = 4;
/** A longer label is not measured. */
const MAX_WHOLE_LENGTH = 120;
/** The part of an abridged text that comes from its end. */
const END_SHARE = 0.25;
/** Lengths for `abridge`. The least leaves one character of the end. */
const MAX_CUT_LENGTH = 24;
const MIN_CUT_LENGTH = 4;
