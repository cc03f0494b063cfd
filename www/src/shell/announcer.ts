/**
 * Announces texts to screen readers through one polite live region, at most once a second. Only the latest text of each
 * kind is kept.
 */
export class Announcer {
  readonly #region: HTMLElement;
  readonly #pending = new Map<string, string>();
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(region: HTMLElement) {
    this.#region = region;
  }

  say(kind: string, text: string): void {
    this.#pending.delete(kind);
    this.#pending.set(kind, text);
    this.#timer ??= setTimeout(() => {
      this.#timer = undefined;
      const all = [...this.#pending.values()].join(' ');
      // Browsers announce only changes, so a repeated text gets a no-break space.
      this.#region.textContent = all === this.#region.textContent ? `${all}\u00a0` : all;
      this.#pending.clear();
    }, 1_000);
  }

  dispose(): void {
    clearTimeout(this.#timer);
  }
}
