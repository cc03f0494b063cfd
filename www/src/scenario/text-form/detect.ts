// Tells the text form from the other contents of a file, without the parser.

import { toPlainJson } from '../../util/json.js';

/** How much of a text is read to tell the text form from JSON. */
const SNIFF_LENGTH = 20_000;

/**
 * Whether a text is in the text form. JSON starts with a bracket or a quote, after any comments. An HTML page or an
 * empty text, which a web server may return, is not the text form either, and neither is a block comment that does not end.
 */
export function isTextForm(text: string): boolean {
  return /^(?![{["<]|\/\*)./s.test(toPlainJson(text.slice(0, SNIFF_LENGTH)).trim());
}
