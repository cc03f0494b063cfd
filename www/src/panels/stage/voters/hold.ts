/** The state of a figure that decides whether its ring leaves room for the voter table. */
export interface TableMoment {
  isShown: boolean;
  step: number;
  /** The latest caption. */
  caption: unknown;
  /** The story or the reader's move is over. */
  hasEnded: boolean;
}

/**
 * In a post, the ring has the voter table's room while there is no table. It gets the room back only at the next caption, at the
 * end or on rewinding, so a table that comes and goes moves the servers once, and pausing does not move them.
 */
export class TableHold {
  #shown: TableMoment | undefined;

  needsRoom(now: TableMoment): boolean {
    const shown = this.#shown;
    if (now.isShown) this.#shown = now;
    else if (shown && (now.hasEnded || now.caption !== shown.caption || now.step < shown.step)) this.#shown = undefined;
    return this.#shown !== undefined;
  }
}
