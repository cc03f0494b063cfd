import type { Store } from '../state/store.js';

/** Keeps the last tap on a server of the poster until the figure can make that move. bake/poster/taps.ts writes the targets. */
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

  /** A tapped target has the focus, also if the tap came before this script. */
  takeFocus(): void {
    const element = this.#element;
    const target = (element.getRootNode() as Document | ShadowRoot).activeElement;
    if (!(target instanceof SVGElement && target.dataset.tap && element.contains(target))) return;
    this.#forget();
    // The target's attribute holds the tap from here on, wherever the focus goes.
    target.blur();
    if (element.shadowRoot?.querySelector('.load-failure, .fatal:not([hidden])')) return;
    this.#target = target;
    target.toggleAttribute('data-tapped', true);
    this.#isInView = true;
    this.#visibility = new IntersectionObserver((entries) => {
      // The poster is hidden just before the move is made.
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
