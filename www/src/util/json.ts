import stripJsonComments from 'strip-json-comments';

/** Parses JSON that may have comments and trailing commas, as a scenario may. Positions in errors are those of `text`. */
export function parseJsonc(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return JSON.parse(stripJsonComments(text, { trailingCommas: true }));
  }
}
