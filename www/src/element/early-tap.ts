import type { Store } from '../store/store.js';

/**
 * Remembers the last tap on a server in the poster, until the figure has loaded and can make that move. The tap targets
 * come from publish/poster/taps.ts.
 */
export class EarlyTap {
  readonly #element: HTMLElement;
  #target: SVGElement | undefined;
  #visibility: IntersectionObserver | undefined;
  #isInView = true;

  constructor(element: HTMLElement) {
    this.#element = element;
    element.addEventListener('focusin', () => this.takeFocus());
    element.addEventListener('error', () => this.#forget());
  }

  /**
   * Records the focused target as tapped. A tap leaves the focus on its target, so this also finds taps from before the
   * script loaded.
   */
  takeFocus(): void {
    const element = this.#element;
    const target = (element.getRootNode() as Document | ShadowRoot).activeElement;
    if (!(target instanceof SVGElement && target.dataset.tap && element.contains(target))) return;
    this.#forget();
    // From here on `data-tapped` marks the tap, so the focus is no longer needed.
    target.blur();
    if (element.shadowRoot?.querySelector('.load-failure, .fatal:not([hidden])')) return;
    this.#target = target;
    target.toggleAttribute('data-tapped', true);
    this.#isInView = true;
    this.#visibility = new IntersectionObserver((entries) => {
      // Ignore empty boxes: the poster is hidden just before the move is made, which is not scrolling away.
      for (const { boundingClientRect, isIntersecting } of entries)
        if (boundingClientRect.width > 0) this.#isInView = isIntersecting;
    });
    this.#visibility.observe(target);
  }

  /** Makes the move, unless the user has scrolled away from its server. */
  apply({ run, moves }: Store): void {
    const server = this.#target && this.#isInView && run?.frame().servers[Number(this.#target.dataset.tap) - 1];
    this.#forget();
    if (server) moves?.tap(server);
  }

  #forget(): void {
    this.#visibility?.disconnect();
    this.#target?.removeAttribute('data-tapped');
    this.#target = undefined;
  }
}
