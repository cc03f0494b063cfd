// Finds server names that look like a range, such as `S1-S3`. Each is one server, and released texts must keep that reading.

import { MAX_SERVERS } from '../../../engine.js';

const SIGN = '(?:-+|\\.{2,}|-?to-?|到|至)';
const NUMBERED = new RegExp(`^(\\D+)(\\d+)${SIGN}(\\1)?(\\d+)$`, 'i');
const LETTERED = new RegExp(`^([a-z])${SIGN}([a-z])$`, 'i');
/** Between two names, these words are names too. */
const BETWEEN = /^(through|thru|到|至)$/i;

/** Text that seems to mean several servers. */
export interface NameRange {
  /** Its position among the names. */
  at: number;
  written: string;
  /** The names that it seems to mean. The list ends once it is too long for a cluster. */
  meant: string[];
}

/** The ranges among these names. */
export function rangesIn(names: readonly string[]): NameRange[] {
  return names.flatMap((name, at) => {
    const isBetween = BETWEEN.test(name) && at > 0;
    const words = isBetween ? names.slice(at - 1, at + 2) : [name];
    const meant = expand(isBetween ? `${words[0]}-${words[2]}` : name, names.length === 1);
    // Beside `a` and `b`, `a-b` is a name.
    const isTaken = names.some((one) => !words.includes(one) && meant.includes(one));
    return meant.length > 1 && !isTaken ? { at, written: words.join(' '), meant } : [];
  });
}

/** `dc1-2` is an ordinary name beside `dc1-1`, so only a lone name may leave out the second prefix. */
function expand(name: string, isAlone: boolean): string[] {
  const [, prefix, first = '', repeated, last] = NUMBERED.exec(name) ?? [];
  if (prefix && (repeated || isAlone))
    return sequence(Number(first), Number(last)).map((number) => prefix + String(number).padStart(first.length, '0'));
  const [, from, to] = LETTERED.exec(name) ?? [];
  if (!from || !to) return [];
  const end = from === from.toLowerCase() ? to.toLowerCase() : to.toUpperCase();
  return sequence(from.charCodeAt(0), end.charCodeAt(0)).map((code) => String.fromCharCode(code));
}

const sequence = (first: number, last: number): number[] =>
  Array.from({ length: Math.min(last - first, MAX_SERVERS) + 1 }, (_, at) => first + at);
