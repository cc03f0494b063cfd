import { afterPicture } from './after-picture.js';

/** Lets the rows of a long list come some at a time, the first ones first. Those that are there stay. */
export class Portions {
  readonly #size: number;
  readonly #again: () => void;
  #shown = new Set<number>();
  #isAsked = false;

  /** `again` draws the list once more: it is called after the next picture while rows are missing. */
  constructor(size: number, again: () => void) {
    this.#size = size;
    this.#again = again;
  }

  /** Which of the rows are drawn now. A list that `isMoving` is drawn again soon anyway, and mostly with other rows. */
  take<T>(rows: readonly T[], keyOf: (row: T) => number, isMoving = false): T[] {
    let left = this.#size;
    const isTaken = rows.map((row) => this.#shown.has(keyOf(row)) || left-- > 0);
    // Nothing would fill a gap there.
    const end = isMoving ? isTaken.indexOf(false) : -1;
    const taken = end < 0 ? rows.filter((_, at) => isTaken[at]) : rows.slice(0, end);
    this.#shown = new Set(taken.map(keyOf));
    if (taken.length < rows.length && !isMoving) this.#ask();
    return taken;
  }

  #ask(): void {
    if (this.#isAsked) return;
    this.#isAsked = true;
    afterPicture(() => {
      this.#isAsked = false;
      this.#again();
    });
  }
}
