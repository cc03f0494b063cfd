// A quotation mark without its partner is read as part of a word. The parser does not warn of it, so that no figure downloads this.

import { QUOTE } from '../parser/line.js';
import { tokensOf } from '../parser/tokens.js';

const QUOTED = new RegExp(`^(?:${QUOTE.source})$`);
const OPENS = /^["“”'‘’「]/;
/** A single quote at the end may be an apostrophe, and a double one after a digit may mean inches. */
const CLOSES = /^[^"“”「]*[^"“”「\d]["“”」]$/;

/** One warning for each line of a text that has such a word. */
export function openQuotes(text: string): string[] {
  return text.split(/\r\n?|\n/).flatMap((line, at) => {
    const word = tokensOf(line)
      .filter(({ kind, word }) => kind === 'word' && !QUOTED.test(word))
      .find(({ word }) => OPENS.test(word) || CLOSES.test(word))?.word;
    if (word === undefined) return [];
    const missing = OPENS.test(word) ? 'closing' : 'opening';
    return `line ${at + 1}: the quotation mark in ${word} is read as part of the word; add the ${missing} one, or remove it`;
  });
}
