/** A change is written once nothing else has changed for this long. */
const DEBOUNCE_MS = 300;
/** During playback, the interval between two writes. */
const MAX_DELAY_MS = 2_000;
/** After a write, the next one waits this many times as long as it took, so that a very long run does not stutter. */
const COOLDOWN_FACTOR = 20;
const MAX_COOLDOWN_MS = 10_000;
/**
 * Chromium often loses a large record, or one with a file, if its write starts only at `pagehide`.
 * `beforeunload` comes early enough, but phones do not always send it.
 */
const UNLOAD_EVENTS = ['beforeunload', 'pagehide'];

/** Decides when changes are written: soon after they stop, regularly while they go on, and when the user leaves the page. */
export class SaveScheduler {
  readonly #save: (isLeaving: boolean) => void;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #dueAt = 0;
  #cooldownEndsAt = 0;
  #isDirty = false;
  readonly #disposal = new AbortController();

  /** `save` must run synchronously up to its commit, because the page may be unloading. */
  constructor(save: (isLeaving: boolean) => void) {
    this.#save = save;
    const { signal } = this.#disposal;
    // Panels scroll and zoom without telling the store, so leaving the page always calls `save`.
    for (const type of UNLOAD_EVENTS) addEventListener(type, () => this.#run(true), { signal });
    // A phone may discard a hidden page without any other event.
    document.addEventListener('visibilitychange', () => document.hidden && this.#run(true), { signal });
    for (const type of ['pointerup', 'keyup']) addEventListener(type, () => this.#hurry(), { signal });
  }

  schedule(): void {
    const now = performance.now();
    if (!this.#isDirty) this.#dueAt = now + MAX_DELAY_MS;
    this.#isDirty = true;
    clearTimeout(this.#timer);
    const wait = Math.max(0, Math.min(DEBOUNCE_MS, this.#dueAt - now), this.#cooldownEndsAt - now);
    this.#timer = setTimeout(() => this.#run(false), wait);
  }

  cancel(): void {
    clearTimeout(this.#timer);
    this.#isDirty = false;
  }

  dispose(): void {
    this.cancel();
    this.#disposal.abort();
  }

  /** WebKit drops a write that starts when Back is pressed, so playback must not delay the write of a user's action. */
  #hurry(): void {
    this.#dueAt = Math.min(this.#dueAt, performance.now() + DEBOUNCE_MS);
  }

  #run(isLeaving: boolean): void {
    this.cancel();
    const start = performance.now();
    try {
      this.#save(isLeaving);
    } catch {
      // A run that has failed is not worth storing.
    }
    const end = performance.now();
    this.#cooldownEndsAt = end + Math.min(MAX_COOLDOWN_MS, (end - start) * COOLDOWN_FACTOR);
  }
}
