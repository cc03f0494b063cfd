// What the visitor has made. The model knows nothing about how the site stores it.

/** The work that one view shows. */
export interface Piece {
  kind: 'run' | 'text' | 'post' | 'attempt';
  /**
   * What identifies it: the marks in a run, in a text, or in a post's captions. For an attempt, the
   * challenge's title and the numbered moves.
   */
  marks: string[];
}

const FIELDS = ['value', 'text', 'caption'] as const;
export type Field = (typeof FIELDS)[number];

const MARK = new RegExp(`\\b(?:${FIELDS.join('|')})_\\d+\\b`, 'g');

export const marksIn = (text: string): string[] => [...new Set(text.match(MARK))];

/** The visitor adds to a piece or starts another, so a later version of a piece includes the earlier ones. */
const includes = (whole: Piece, part: Piece): boolean =>
  whole.kind === part.kind && part.marks.every((mark) => whole.marks.includes(mark));

export class Model {
  /** Each piece as it was after an edit. */
  readonly pieces: Piece[] = [];
  #marks = 0;

  /** A word to type into a field, which occurs nowhere else. */
  newMark(field: Field): string {
    return `${field}_${++this.#marks}`;
  }

  /** The pieces that none of those that were found includes. */
  lost(found: Piece[]): Piece[] {
    return this.pieces.filter((piece) => !found.some((one) => includes(one, piece)));
  }
}
