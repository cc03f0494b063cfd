// Fits an entry's label into a column of a given width. This needs no DOM.

import { widthOf } from '../../../ui/graphics/letters.js';
import { graphemes } from '../../../util/graphemes.js';

/** How many lines of text a row has. */
export type LineCount = 1 | 2;

/** The fewest lines on which a label is whole. If there are none, its key and its value are each abridged. */
export function wrap(label: string, term: number, lineCount: LineCount, columnPx: number): string[] {
  const roomPx = columnPx - framePx(term);
  const whole = formsOf(label, lineCount).find((form) => formPx(form) <= roomPx);
  if (whole) return whole;
  const [form = [label]] = lineCount > 1 ? [...brokenAt(label, BEFORE_VALUE), ...brokenAt(label, AFTER_SEPARATOR)] : [];
  return form.map((line) => cut(line, fontPx(form), roomPx));
}

/** The narrowest column in which a label is whole. It is infinite for a label that no column could hold. */
export const leastColumnPx = (label: string, term: number, lineCount: LineCount): number =>
  framePx(term) + Math.min(...formsOf(label, lineCount).map(formPx));

/** At most `length` characters: mostly the start of a text, and a little of its end, where a counter would differ. */
export function abridge(text: string, length: number): string {
  const letters = graphemes(text);
  if (letters.length <= length) return text;
  const end = Math.floor(length * END_SHARE);
  return `${letters.slice(0, length - end - 1).join('')}…${letters.slice(letters.length - end).join('')}`;
}

/** A label on one line, and then on two, the most even first. */
function formsOf(label: string, lineCount: LineCount): string[][] {
  if (label.length > MAX_WHOLE_LENGTH) return [];
  const broken = lineCount > 1 ? [...brokenAt(label, BEFORE_VALUE), ...brokenAt(label, AFTER_SEPARATOR)] : [];
  return [[label], ...broken.sort((a, b) => formPx(a) - formPx(b))];
}

const brokenAt = (label: string, pattern: RegExp): string[][] =>
  [...label.matchAll(pattern)].map(({ index }) => [label.slice(0, index), label.slice(index)]);

function cut(line: string, sizePx: number, roomPx: number): string {
  if (widthOf(line, sizePx, 'tight') <= roomPx) return line;
  let text = line;
  for (let length = MAX_CUT_LENGTH; length >= MIN_CUT_LENGTH; length--) {
    text = abridge(text, length);
    if (widthOf(text, sizePx, 'tight') + ELLIPSIS_EXTRA_PX <= roomPx) break;
  }
  return text;
}

const fontPx = (form: readonly string[]): number => (form.length > 1 ? TWO_LINES_FONT_PX : ONE_LINE_FONT_PX);
const formPx = (form: readonly string[]): number =>
  Math.max(...form.map((line) => widthOf(line.trimEnd(), fontPx(form), 'tight')));
const framePx = (term: number): number => FRAME_PX + DIGIT_PX * String(term).length;

const BEFORE_VALUE = /(?<=[^+])\+?=/g;
const AFTER_SEPARATOR = /(?<=[ ,:/_.-])\S/g;

/** As in even.css. */
const ONE_LINE_FONT_PX = 12;
const TWO_LINES_FONT_PX = 11;
/** What a cell needs besides its label and the digits of its term: the rule, the border and the gaps. */
const FRAME_PX = 10;
const DIGIT_PX = 7;
/** An ellipsis is this much wider than the average letter for which `widthOf` takes it. */
const ELLIPSIS_EXTRA_PX = 4;
/** A longer label is not measured. */
const MAX_WHOLE_LENGTH = 120;
/** The part of an abridged text that comes from its end. */
const END_SHARE = 0.25;
/** Lengths for `abridge`. The least leaves one character of the end. */
const MAX_CUT_LENGTH = 24;
const MIN_CUT_LENGTH = 4;
