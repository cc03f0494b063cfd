import { startWorker } from '../../trusted.js';
import { type Painting, paint, sizeOf } from './paint.js';
import type { Lines, Palette, Scene, Shape } from './shapes.js';

/** A scene with more lines and figures than these is left to a worker. */
const MOST_STROKES = 500;
/** Letters with an outline are painted as figures. */
const HALO_STROKES = 5;
/** So many dashes take as long as a line. */
const DASHES = 5;
/** More dots than that for each pixel nobody can see. */
const MAX_RATIO = 3;

/** Paints scenes on a canvas: a plain one at once, a full one as soon as a worker has made its picture. */
export class Painter {
  readonly #canvas: HTMLCanvasElement;
  /** `null`: the page may not have one, as on another origin. */
  #worker: Worker | null | undefined;
  /** What the worker is at. */
  #ordered: Painting | null = null;
  /** What is to be seen and is not yet. Scenes that come faster than they can be painted are left out. */
  #wanted: Painting | null = null;
  /** The worker's picture that is seen. A canvas of another size is blank: it gets this one until the next is there. */
  #image: ImageBitmap | null = null;

  constructor(canvas: HTMLCanvasElement) {
    this.#canvas = canvas;
  }

  show(scene: Scene, palette: Palette, font: string): void {
    const painting = { scene, palette, font, ratio: Math.min(MAX_RATIO, globalThis.devicePixelRatio || 1) };
    const [width, height] = sizeOf(painting);
    if (this.#canvas.width !== width || this.#canvas.height !== height) {
      Object.assign(this.#canvas, { width, height });
      this.#hang();
    }
    this.#want(painting);
    this.#goOn();
  }

  dispose(): void {
    this.#worker?.terminate();
    this.#worker = null;
  }

  #want(painting: Painting | null): void {
    this.#wanted = painting;
    this.#canvas.ariaBusy = String(painting !== null);
  }

  #goOn(): void {
    const painting = this.#wanted;
    if (!painting) return;
    const strokes = painting.scene.plot.reduce((sum, shape) => sum + strokesOf(shape), 0);
    const worker = strokes > MOST_STROKES ? this.#hire() : null;
    if (!worker) {
      this.#want(null);
      this.#image = null;
      const pen = this.#canvas.getContext('2d');
      if (pen) paint(pen, painting);
    } else if (!this.#ordered) {
      this.#ordered = painting;
      worker.postMessage(painting);
    }
  }

  #hire(): Worker | null {
    if (this.#worker !== undefined) return this.#worker;
    try {
      this.#worker = startWorker('painter');
      this.#worker.onmessage = ({ data }) => this.#onPainted(data);
      this.#worker.onerror = (event) => {
        event.preventDefault();
        this.dispose();
        this.#goOn();
      };
    } catch {
      this.#worker = null;
    }
    return this.#worker;
  }

  #hang(): void {
    const pen = this.#canvas.getContext('2d');
    if (!pen || !this.#image) return;
    pen.reset();
    pen.drawImage(this.#image, 0, 0);
  }

  #onPainted(image: ImageBitmap): void {
    this.#image?.close();
    // A later scene may have been painted here meanwhile.
    this.#image = this.#wanted && image;
    this.#hang();
    if (this.#wanted === this.#ordered) this.#want(null);
    this.#ordered = null;
    this.#goOn();
  }
}

function strokesOf(shape: Shape): number {
  if (shape.kind === 'lines') return shape.points.length / 4 + dashesOf(shape) / DASHES;
  if (shape.kind === 'label' && shape.halo) return HALO_STROKES;
  return shape.kind === 'polygons' ? shape.figures.length : 1;
}

function dashesOf({ points, dash }: Lines): number {
  if (!dash) return 0;
  let length = 0;
  for (let i = 0; i < points.length; i += 4) {
    const [x1 = 0, y1 = 0, x2 = 0, y2 = 0] = points.slice(i, i + 4);
    length += Math.hypot(x2 - x1, y2 - y1);
  }
  return length / dash.reduce((period, part) => period + part);
}
