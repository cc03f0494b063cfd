// Shortens the texts of the logs without making them say something else.

import { graphemes } from '../../util/graphemes.js';

export const OMITTED = '…';

/** How many characters are kept on each side of a difference, the most first. */
const CONTEXTS = [6, 2, 0];
/** A shorter start says nothing. */
const MIN_START = 2;

/** The digit of a keycap emoji is no number. */
const NUMBER = /(-?\d+(?:[.,_]\d+)*(?!\p{M}))/u;

/** A number is one token, so it is whole or absent. */
const tokensOf = (text: string): string[] => text.split(NUMBER).flatMap((part, i) => (i % 2 ? part : graphemes(part)));

/** As much of the start of a text as fits, and each place where it first differs from one of `others`. Otherwise only "…". */
export function abridged(text: string, fits: (text: string) => boolean, others: readonly string[] = []): string {
  if (fits(text)) return text;
  const tokens = tokensOf(text);
  if (!fits(tokens.slice(0, MIN_START).join('') + OMITTED)) return OMITTED;
  const differences = new Set<number>();
  for (const other of others.filter((one) => one !== text).map(tokensOf)) {
    const at = tokens.findIndex((token, i) => token !== other[i]);
    differences.add(at < 0 ? tokens.length - 1 : at);
  }
  for (const context of CONTEXTS) {
    const isNear = tokens.map((_, i) => [...differences].some((at) => at >= MIN_START && Math.abs(i - at) <= context));
    const withStart = (count: number) => {
      const isKept = (i: number) => i < count || isNear[i];
      return tokens.map((token, i) => (isKept(i) ? token : isKept(i - 1) ? OMITTED : '')).join('');
    };
    let [fitting, tooLong] = [Math.max(MIN_START, context), tokens.length];
    if (!fits(withStart(fitting))) continue;
    while (tooLong - fitting > 1) {
      const count = Math.floor((fitting + tooLong) / 2);
      if (fits(withStart(count))) fitting = count;
      else tooLong = count;
    }
    return withStart(fitting);
  }
  return OMITTED;
}
