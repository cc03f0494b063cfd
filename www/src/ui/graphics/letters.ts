// The average width of a text, for figures. Pictures use the upper bound in text.ts.

import { glyphs, graphemes } from '../../util/graphemes.js';

/** Widths in em: of an average letter, and what is added for each letter that a pattern matches. */
const STYLES = {
  regular: [0.56],
  bold: [0.56, [/./g, 0.04], [/[A-Z]/g, 0.15], [/[mwMW]/g, 0.36]],
  /** Regular text with no spare room around it, as in a log entry. */
  tight: [0.56, [/[=+−→≤#mwMW]/g, 2.5 / 12], [/[ fijlrt:,-]/g, -2.5 / 12]],
  monospace: [0.609],
} satisfies Record<string, [number, ...[RegExp, number][]]>;

type Style = keyof typeof STYLES;

/** Chinese, Japanese and Korean characters are 1 em wide. */
const IS_SQUARE = /[\u2E80-\uFFEF]/;

/** About how wide a text is. It is not measured, so that a figure does not depend on the reader's fonts. */
export function widthOf(text: string, size: number, style: Style = 'regular'): number {
  const [average, ...corrections] = STYLES[style];
  let em = 0;
  for (const letter of glyphs(text)) em += IS_SQUARE.test(letter) ? 1 : average;
  let extra = 0;
  for (const [pattern, each] of corrections) extra += each * (text.match(pattern)?.length ?? 0);
  return em * size + extra * size;
}

/** As much of a text as there is room for; nothing if there is none for a letter. */
export function fitted(text: string, size: number, room: number, style?: Style): string {
  if (widthOf(text, size, style) <= room) return text;
  let part = '';
  for (const letter of graphemes(text)) {
    if (widthOf(`${part}${letter}…`, size, style) > room) break;
    part += letter;
  }
  return part === '' ? '' : `${part}…`;
}
