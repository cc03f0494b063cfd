import { graphemes } from './graphemes.js';

/** Keys and values up to this length are always shown whole. */
export const MAX_LENGTH = 14;

/** In the Sandbox's sentences, a longer key or value would push the answer out of its place. */
export const MAX_LENGTH_IN_SENTENCE = 24;

/** A long text loses its middle, because values often differ only at one end. */
export function shorten(text: string, length = MAX_LENGTH): string {
  const letters = graphemes(text);
  const half = length / 2 - 1;
  return letters.length <= length ? text : `${letters.slice(0, half).join('')}…${letters.slice(-half).join('')}`;
}

/** The longest start of a label that fits with "…" after it. Undefined if that has fewer than two characters. */
export function shortened(label: string, fits: (text: string) => boolean): string | undefined {
  const letters = graphemes(label);
  let longest: string | undefined;
  for (let count = 2; count < letters.length; count++) {
    const text = `${letters.slice(0, count).join('')}…`;
    if (!fits(text)) break;
    longest = text;
  }
  return longest;
}
