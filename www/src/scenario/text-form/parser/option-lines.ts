// Finds the lines that set an option.

import { optionsIn } from '../options.js';
import { isButtonLine } from './button-line.js';

/** Lines count from 1. A button implies `allow`, but is not such a line. */
export function optionLines(text: string, name: string): { line: number; value: string }[] {
  return text.split(/\r\n?|\n/).flatMap((written, at) => {
    const value = isButtonLine(written) ? undefined : optionsIn(written)[name];
    return value === undefined ? [] : { line: at + 1, value };
  });
}
