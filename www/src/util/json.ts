import { createScanner } from 'jsonc-parser';

/** Parses JSON that may have comments and trailing commas, as a scenario may. Positions in errors are those of `text`. */
export function parseJsonc(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return JSON.parse(toPlainJson(text));
  }
}

/** Replaces the comments and the trailing commas by spaces, so that every position stays. */
export function toPlainJson(text: string): string {
  const scanner = createScanner(text);
  const tokens: string[] = [];
  /** The index of the last token that is neither space nor a comment. */
  let last = 0;
  while (scanner.getPosition() < text.length) {
    scanner.scan();
    const token = text.slice(scanner.getTokenOffset(), scanner.getPosition()).replace(COMMENT, blank);
    if ((token === ']' || token === '}') && tokens[last] === ',') tokens[last] = ' ';
    if (token.trim()) last = tokens.length;
    tokens.push(token);
  }
  return tokens.join('');
}

/** A comment that is never closed stays in the text, so that the parser reports its position. */
const COMMENT = /^\/\/.*|^\/\*.*\*\/$/s;

const blank = (comment: string): string => comment.replace(/[^\r\n]/g, ' ');

/** A string, a comment or a bracket. A string or a comment that is never closed runs to the end. */
const TOKEN = /"[^"\\]*(?:\\.[^"\\]*)*"?|\/\/[^\n]*|\/\*.*?(?:\*\/|$)|[[\]{}]/gs;

/** Whether JSON nests more than `max` arrays and objects. It builds none of them, and stops at the first that is too deep. */
export function nestsDeeperThan(max: number, text: string): boolean {
  let depth = 0;
  for (const [token] of text.matchAll(TOKEN)) {
    if (token === ']' || token === '}') depth--;
    else if ((token === '[' || token === '{') && ++depth > max) return true;
  }
  return false;
}
