import type { RecordedCall } from '../error.js';

/** Calls kept from each end of a recording; the middle of a longer one is left out of a report. */
const ENDS = 2_000;

/** A call may execute ten times as many, to leave room for the last one. */
const MOST_STEPS = 1_000_000;

/** What was asked of one cluster, for the report of a panic. It stays on this side, where it survives the engine. */
export class CallRecorder {
  readonly #first: RecordedCall[] = [];
  readonly #latest: RecordedCall[] = [];
  #omitted = 0;
  /** Steps that the latest call has executed, if that is `advanceTo`. */
  #steps = 0;

  add(call: RecordedCall): void {
    const recent = this.#latest.length > 0 ? this.#latest : this.#first;
    const isMore = call[0] === 'advanceTo' && recent.at(-1)?.[0] === 'advanceTo' && this.#steps < MOST_STEPS;
    if (!isMore) this.#steps = 0;
    // A player advances sixty times a second, which comes to the same as one longer way.
    if (isMore) {
      recent[recent.length - 1] = ['advanceTo', call[1], this.#steps + Number(call[2])];
    } else if (this.#first.length < ENDS) {
      this.#first.push(call);
    } else {
      this.#latest.push(call);
      if (this.#latest.length > 2 * ENDS) this.#omitted += this.#latest.splice(0, ENDS).length;
    }
  }

  /** The latest call, `advanceTo`, has executed so many steps of `max`. If there were no more, it has reached its moment. */
  advanced(steps: number, max: number): void {
    this.#steps += steps;
    const call = (this.#latest.length > 0 ? this.#latest : this.#first).at(-1);
    if (call?.[0] === 'advanceTo') call[2] = this.#steps + (steps < max ? 1 : 0);
  }

  /** The calls that were kept, oldest first, and how many are missing between the two ends. */
  report(): { recording: RecordedCall[]; omitted: number } {
    return { recording: [...this.#first, ...this.#latest], omitted: this.#omitted };
  }
}
