// Splits a text into the lines that the parser reads.

import { textError } from '../reasons.js';
import { inLine } from './line.js';

export const MAX_LINES = 200;
/** In characters. At up to three bytes each, a line is within the engine's limit for a text. */
const MAX_LINE_LENGTH = 2_000;

/** The lines that are not blank or comments, with their numbers. */
export function linesOf(text: string): [number, string][] {
  const lines: [number, string][] = [];
  for (const [index, raw] of text.split(/\r\n?|\n/).entries()) {
    const line = index + 1;
    // A lone surrogate is not valid in the engine's JSON.
    const written = raw
      .replace(/^[\s\u200b]+/, '')
      .trimEnd()
      .replace(/\p{Surrogate}/gu, '\ufffd');
    if (/^([#＃]|\/\/|$)/.test(written)) continue;
    if (lines.length === MAX_LINES) throw inLine(line, textError('tooManyTextLines', { max: MAX_LINES }));
    if (written.length > MAX_LINE_LENGTH) throw inLine(line, textError('textLineTooLong', { max: MAX_LINE_LENGTH }));
    lines.push([line, written]);
  }
  return lines;
}
