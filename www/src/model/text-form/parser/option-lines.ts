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

/** For a text from `src` or `load()`, whose option lines the element does not read. */
export function ignoredAllow(text: string): string[] {
  const [first] = optionLines(text, 'allow');
  if (!first) return [];
  const attribute = `allow="${optionsIn(text).allow || 'crash write'}"`;
  return [
    `line ${first.line}: "allow" is ignored in a file and in load(); move it to the element, as the attribute ${attribute}`,
  ];
}
