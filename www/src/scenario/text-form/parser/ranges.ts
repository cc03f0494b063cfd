// Ranges of server names, such as `S1-S3`, `A to C` and `节点1到节点3`.

import { MAX_SERVERS } from '../../../engine.js';
import { type Line, QUOTE } from './line.js';

const SIGN = ' ?(?:[-‐‑–—−~〜…]+|\\.{2,}|-to-|到|至) ?| (?:to|through|thru) ';
const NUMBERED = `(?<prefix>[^\\d\\s]+)(?<first>\\d+)(?:${SIGN})(?<repeated>\\k<prefix>)?(?<last>\\d+)`;
const LETTERED = `(?<from>[a-z])(?:${SIGN})(?<to>[a-z])`;
/** A text in quotes, or a range among words that single spaces separate. */
const RANGE = new RegExp(`${QUOTE.source}|(?<!\\S)(?:${NUMBERED}|${LETTERED})(?!\\S)`, 'gi');

export interface NameRange {
  written: string;
  /** The list ends once it is too long for a cluster. */
  names: string[];
}

/** The ranges among these words. `known` are the names that the cluster has already. */
export function rangesIn(words: readonly string[], known: readonly string[]): NameRange[] {
  const list = words.join(' ');
  return [...list.matchAll(RANGE)].flatMap(({ 0: written, groups = {} }) => {
    const names = expand(groups, written === list && known.length === 0);
    const others = ` ${list} `.replace(` ${written} `, ' ').split(' ');
    // Beside `a` and `b`, `a-b` is a name.
    const isName = known.includes(written) || others.some((one) => names.includes(one));
    return names.length > 1 && !isName ? { written, names } : [];
  });
}

/** Replaces each range in the rest of a line by its names. */
export function expandRanges(line: Line): void {
  const ranges = rangesIn(line.unread, line.names);
  const namesOf = (text: string) => ranges.find(({ written }) => written === text)?.names.join(' ') ?? text;
  line.continueWith(line.unread.join(' ').replace(RANGE, namesOf));
}

/** `dc1-2` is an ordinary name beside `dc1-1`, so only a lone range may leave out the second prefix. */
function expand({ prefix, first = '', repeated, last, from, to }: Record<string, string>, isAlone: boolean): string[] {
  if (prefix && (repeated || isAlone))
    return sequence(Number(first), Number(last)).map((number) => prefix + String(number).padStart(first.length, '0'));
  if (!from || !to) return [];
  const end = from === from.toLowerCase() ? to.toLowerCase() : to.toUpperCase();
  return sequence(from.charCodeAt(0), end.charCodeAt(0)).map((code) => String.fromCharCode(code));
}

const sequence = (first: number, last: number): number[] =>
  Array.from({ length: Math.min(last - first, MAX_SERVERS) + 1 }, (_, at) => first + at);
