import { graphemes } from '../../../util/graphemes.js';

/** Wraps text into lines that fit. It breaks between `parts` if that is enough, else between words, else anywhere. */
export function wrap(parts: readonly string[], fits: (line: string) => boolean): string[] {
  const fill = (pieces: readonly string[], glue: string, split: (piece: string) => string[]) =>
    pieces.reduce<string[]>((lines, piece) => {
      const joined = `${lines.at(-1)}${glue}${piece}`;
      if (lines.length > 0 && fits(joined)) return lines.with(-1, joined);
      return lines.concat(fits(piece) ? piece : split(piece));
    }, []);
  const byLetter = (word: string) => fill(graphemes(word), '', (letter) => [letter]);
  return fill(parts, ' ', (part) => fill(part.split(' '), ' ', byLetter));
}
