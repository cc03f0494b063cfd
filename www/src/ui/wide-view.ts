import { type PanelHost, PanelView } from './view.js';

/** A view whose drawing depends on its width. */
export abstract class WideView extends PanelView {
  protected width = 0;
  readonly #resize: ResizeObserver;

  /** With `invalidate`, the scheduler redraws after a resize; otherwise the view does so at once. */
  constructor(host: PanelHost & { invalidate?(): void }) {
    super(host);
    this.#resize = new ResizeObserver(([entry]) => {
      const width = Math.floor(entry?.contentRect.width ?? 0);
      if (width === this.width || width === 0) return;
      this.width = width;
      if (host.invalidate) host.invalidate();
      else this.draw();
    });
    this.#resize.observe(this.root);
  }

  dispose(): void {
    this.#resize.disconnect();
  }

  /** Renders the last state again. */
  protected abstract draw(): void;
}
