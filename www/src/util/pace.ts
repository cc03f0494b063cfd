/** How fast something goes, counted from the first time that it was told. */
export class Pace {
  #from: { at: number; count: number } | null = null;

  /** How many a second since the first call; `null` as long as that is too short to say. */
  read(count: number, nowMs: number): number | null {
    this.#from ??= { at: nowMs, count };
    const passedMs = nowMs - this.#from.at;
    return passedMs >= SHORTEST_MS ? ((count - this.#from.count) / passedMs) * 1_000 : null;
  }
}

const SHORTEST_MS = 200;
