// Measures and wraps text without knowing the reader's font: an upper bound, for pictures. letters.ts has the average.

import { EMOJI, glyphs, graphemes } from '../../util/graphemes.js';

/** Widths in em. They are those of a wide font, so text never needs more room than it gets. */
const WIDTHS: readonly (readonly [RegExp, number])[] = [
  [/[ iljIJ.,:;'’|·]/, 0.31],
  [/[ftr()!/[\]-]/, 0.4],
  [/[mMW%@]/, 0.98],
  [/[w=+<>#−&~^]/, 0.84],
  [/[A-Z]/, 0.72],
  [/[cszkvxy_]/, 0.57],
  [/^[ -ž]$/, 0.635],
  [EMOJI, 1.3],
  [/[ЖШЩЮ]/, 1.1],
  [/[Α-ΩЀ-Я]/, 0.8],
  // A vowel sign beside its consonant, as in Hindi.
  [/\p{Mc}/u, 0.35],
  [/[\u0180-\u1FFF]/, 0.72],
];
const BOLD = 1.14;
/** Chinese, Japanese and Korean, without the variation selectors, which emoji use too. */
const SQUARE = '\\u2E80-\\uD7A3\\uF900-\\uFDFF\\uFE10-\\uFFEF';
export const HAS_CJK = new RegExp(`[${SQUARE}]`);
/** A word, `x = 1` or a Chinese character, with the punctuation that must stay on its line. */
const UNBREAKABLE = new RegExp(
  `[（“‘《「]*(?:[${SQUARE}]|(?: = |[^ “${SQUARE}])+|“)[，。、；：！？）”’》」…,.;:!?)]* *`,
  'gu',
);

export function measure(text: string, size: number, isBold = false): number {
  let width = 0;
  for (const letter of glyphs(text)) {
    const em = WIDTHS.find(([pattern]) => pattern.test(letter))?.[1];
    width += em === undefined ? 1 : em * (isBold ? BOLD : 1);
  }
  return width * size;
}

/** Lines that are at most `room` wide. A word that is wider than that is broken. */
export function wrapped(text: string, size: number, room: number, isBold = false, widthOf = measure): string[] {
  const fits = (line: string) => widthOf(line.trimEnd(), size, isBold) <= room;
  const words = text.replace(/[\t\n\r ]+/g, ' ').match(UNBREAKABLE) ?? [];
  const lines: string[] = [];
  for (const piece of words.flatMap((word) => (fits(word) ? [word] : graphemes(word)))) {
    if (lines.length > 0 && fits(lines.at(-1) + piece)) lines[lines.length - 1] += piece;
    else lines.push(piece);
  }
  return lines.map((line) => line.trim());
}
