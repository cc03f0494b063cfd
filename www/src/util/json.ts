import stripJsonComments from 'strip-json-comments';

/** Parses JSON that may have comments and trailing commas, as a scenario may. Positions in errors are those of `text`. */
export function parseJsonc(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return JSON.parse(stripJsonComments(text, { trailingCommas: true }));
  }
}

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
