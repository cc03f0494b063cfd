// Node prints the source line of an uncaught error before its message, and a minified line can have tens of kilobytes.
// Wrapping the lines saves the user from scrolling past that to find the message.

import { decode, encode } from '@jridgewell/sourcemap-codec';
import { parse, tokTypes } from 'acorn';

/** Node prints the line and a marker of the same width. Shorter lines would make the downloads larger. */
const MAX_COLUMNS = 800;
/** A line break after one of these never changes what the code means. */
const BREAK_AFTER = new Set([tokTypes.semi, tokTypes.comma, tokTypes.braceL]);

/**
 * Wraps the lines of each chunk that has a source map. The others are data, and throw nothing. The minifier has no such option.
 *
 * @type {import('vite').Plugin}
 */
export const shortLines = {
  name: 'short-lines',
  apply: 'build',
  generateBundle: {
    order: 'post',
    handler(_, bundle) {
      for (const chunk of Object.values(bundle)) {
        const asset = bundle[`${chunk.fileName}.map`];
        if (chunk.type !== 'chunk' || asset?.type !== 'asset') continue;
        const map = JSON.parse(Buffer.from(asset.source).toString());
        const { code, mappings } = wrapLines(chunk.code, map.mappings);
        chunk.code = code;
        asset.source = JSON.stringify({ ...map, mappings });
      }
    },
  },
};

/**
 * Wraps the lines of a module, and moves the segments of its source map with them. A long literal stays on one line.
 *
 * @param {string} code
 * @param {string} mappings
 */
export function wrapLines(code, mappings, maxColumns = MAX_COLUMNS) {
  /** The offsets at which a line may end. @type {Set<number>} */
  const breaks = new Set();
  parse(code, {
    ecmaVersion: 'latest',
    sourceType: 'module',
    onToken: ({ type, end }) => BREAK_AFTER.has(type) && breaks.add(end),
  });
  const segments = decode(mappings);
  /** @type {string[]} */
  const lines = [];
  /** @type {typeof segments} */
  const moved = [];
  let offset = 0;
  for (const [index, line] of code.split('\n').entries()) {
    const starts = [0];
    for (let column = 1, start = 0, lastBreak = 0; column < line.length; column++) {
      if (breaks.has(offset + column)) lastBreak = column;
      if (column - start < maxColumns || lastBreak === start) continue;
      start = lastBreak;
      starts.push(start);
    }
    for (const [part, start] of starts.entries()) {
      const end = starts[part + 1] ?? Number.POSITIVE_INFINITY;
      lines.push(line.slice(start, end));
      const own = (segments[index] ?? []).filter(([column]) => start <= column && column < end);
      for (const segment of own) segment[0] -= start;
      moved.push(own);
    }
    offset += line.length + 1;
  }
  return { code: lines.join('\n'), mappings: encode(moved) };
}
