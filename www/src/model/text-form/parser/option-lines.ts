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

/** The options whose absence an author would not notice, each with the value that its warning suggests by default. */
const WARNED_OPTIONS = { allow: 'crash write', hide: 'legend' };

/** For a text from `src` or `load()`, whose option lines the element does not read. `given` are the element's attributes. */
export const ignoredOptions = (text: string, given: { allow?: unknown; hide?: unknown } = {}): string[] =>
  (['allow', 'hide'] as const).flatMap((name) => {
    const [first] = given[name] === undefined ? optionLines(text, name) : [];
    if (!first) return [];
    const attribute = `${name}="${optionsIn(text)[name] || WARNED_OPTIONS[name]}"`;
    return `line ${first.line}: "${name}" is ignored in a file and in load(); move it to the element, as the attribute ${attribute}`;
  });
