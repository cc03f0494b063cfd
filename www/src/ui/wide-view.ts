import { afterPicture } from './after-picture.js';
import { type PanelHost, PanelView } from './view.js';

/** A view that draws to measure: anew, after the next picture, when its width or something in it has changed. */
export abstract class WideView extends PanelView {
  protected width = 0;
  #isDue = false;
  readonly #resize: ResizeObserver;

  constructor(host: PanelHost) {
    super(host);
    this.#resize = new ResizeObserver(([entry]) => {
      const width = Math.floor(entry?.contentRect.width ?? 0);
      this.onSight(width > 0);
      if (width === this.width || width === 0) return;
      this.width = width;
      this.redraw();
    });
    this.#resize.observe(this.root);
  }

  dispose(): void {
    this.#resize.disconnect();
    this.#isDue = false;
  }

  protected redraw(): void {
    if (this.#isDue) return;
    this.#isDue = true;
    afterPicture(() => {
      if (!this.#isDue) return;
      this.#isDue = false;
      this.draw();
    });
  }

  /** Hears whether the view is to be seen, at least whenever that changes. */
  protected onSight(_isSeen: boolean): void {}

  /** Shows what the view was last told. */
  protected abstract draw(): void;
}
