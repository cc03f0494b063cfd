import type { Source } from '../sources/source.js';
import { LatestWins, type RequestToken } from './latest-wins.js';

/** Tracks the requests to open a run, and their sources. The run loader and the run stack share one instance. */
export class Loading extends LatestWins {
  /** Where the current run came from. */
  source: Source = {};
  /** What the page asked for. */
  origin: Source = {};
  /** The source that is being opened, or that failed to open. */
  #requested: Source | null = null;
  #isOpening = false;

  /** What a restart opens. */
  get restartSource(): Source {
    return this.#requested ?? this.source;
  }

  /** The source that has neither been shown nor failed yet, even if its request was superseded. */
  get pendingSource(): Source | null {
    return this.#isOpening ? (this.#requested ?? this.origin) : null;
  }

  /** Begins a request to open `source`. Without a source, the request is to restore the stored session. */
  beginOpening(source?: Source): RequestToken {
    if (source) this.#requested = source;
    this.#isOpening = true;
    return this.begin();
  }

  markShown(source: Source): void {
    this.source = source;
    this.#requested = null;
    this.#isOpening = false;
  }

  /** A restart tries the failed source again, until `forgetRequested` is called. */
  markFailed(): void {
    this.#isOpening = false;
  }

  forgetRequested(): void {
    this.#requested = null;
  }
}
