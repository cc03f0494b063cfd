import { pause } from '../engine/pause.js';
import { part } from '../state/failure.js';

/** So long after a failed download another one makes sense. */
const RETRY_MS = 1_000;

/** A part that is fetched when it is first needed. */
export class Lazy<T> {
  readonly #load: () => Promise<T>;
  readonly #onLoaded: () => void;
  readonly #onFailed: (error: unknown) => void;
  #loading: Promise<void> | undefined;
  #value: T | undefined;
  #failedAt = Number.NEGATIVE_INFINITY;

  constructor(load: () => Promise<T>, onLoaded: () => void, onFailed: (error: unknown) => void) {
    this.#load = load;
    this.#onLoaded = onLoaded;
    this.#onFailed = onFailed;
  }

  /** What is there already. */
  get loaded(): T | undefined {
    return this.#value;
  }

  /** The part, if it is there; otherwise it is on its way, and `onLoaded` is called when it has come. */
  get(): T | undefined {
    // A run that plays asks again and again.
    if (this.#value === undefined && performance.now() - this.#failedAt > RETRY_MS) {
      this.#loading ??= part(this.#load()).then(
        async (value) => {
          // Its code has only just been read; to show it takes its own time.
          await pause();
          this.#value = value;
          this.#onLoaded();
        },
        (error: unknown) => {
          // A failed download may work the next time.
          this.#loading = undefined;
          this.#failedAt = performance.now();
          this.#onFailed(error);
        },
      );
    }
    return this.#value;
  }

  /** Fetches the part. Resolves when it is there, or could not be fetched. */
  async fetch(): Promise<void> {
    this.get();
    await this.#loading;
  }
}
