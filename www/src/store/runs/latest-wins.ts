/** One request. Check `isLatest` after each wait, and drop the result once it is false. */
export interface RequestToken {
  readonly isLatest: boolean;
}

/** Asynchronous requests of which the latest one wins. */
export class LatestWins {
  #latest = { isLatest: true };

  /** The token that the next `begin` or `cancel` supersedes. */
  get latest(): RequestToken {
    return this.#latest;
  }

  /** Begins a request, which supersedes all earlier ones. */
  begin(): RequestToken {
    this.cancel();
    return this.#latest;
  }

  /** Supersedes every request so far. */
  cancel(): void {
    this.#latest.isLatest = false;
    this.#latest = { isLatest: true };
  }
}
