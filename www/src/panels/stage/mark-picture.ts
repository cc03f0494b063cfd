import { paint } from '../../ui/figure/paint.js';
import { portrait } from '../../ui/figure/portrait.js';

/** Steps within a dot at which a picture can be placed, so that slow messages glide. */
const PHASES = 4;
/** Room for strokes around a shape, in pixels. */
const EDGE = 2;

/** A part of the drawing that is painted in many places, or again and again. */
export interface Subject {
  /** What looks the same has the same name. */
  face: string;
  /** Its own origin is the middle of the picture. */
  middle: SVGGraphicsElement;
  parts: readonly SVGGraphicsElement[];
  x: number;
  y: number;
}

/** What something looks like by the style sheet, ready to be placed. It must be in the page while the picture is taken. */
export class MarkPicture {
  readonly #marks: ReturnType<typeof portrait>;
  readonly #ratio: number;
  /** From its middle to its edges, in dots. */
  readonly #reach: number;
  readonly #add: (image: ImageBitmap) => number;
  /** For each place within a dot the number of its image, which is made when it is first needed. */
  readonly #images: number[] = [];
  /** The image that was made last, and for which frame. One for each is enough: the others are less than a dot away. */
  #latest = { frame: -1, image: 0 };

  /** `add` keeps an image and returns its number. */
  constructor({ middle, parts }: Subject, ratio: number, add: (image: ImageBitmap) => number) {
    const { e: left, f: top } = middle.getScreenCTM() as DOMMatrix;
    this.#marks = parts.flatMap((part) => portrait(part, { left, top }));
    this.#ratio = ratio;
    const reaches = parts.map((part) => reachOf(part, left, top));
    this.#reach = Math.ceil((Math.max(...reaches) + EDGE) * ratio);
    this.#add = add;
  }

  /** Number, left and top of the image with which its middle comes to a place. Everything is in dots. */
  place(x: number, y: number, into: Int16Array, at: number, frame: number): void {
    const [left, top] = [Math.floor(x), Math.floor(y)];
    const [across, down] = [Math.floor((x - left) * PHASES), Math.floor((y - top) * PHASES)];
    const phase = down * PHASES + across;
    if (this.#images[phase] === undefined && frame !== this.#latest.frame) {
      this.#latest = { frame, image: this.#add(this.#imageAt(across / PHASES, down / PHASES)) };
      this.#images[phase] = this.#latest.image;
    }
    into[at] = this.#images[phase] ?? this.#latest.image;
    into[at + 1] = left - this.#reach;
    into[at + 2] = top - this.#reach;
  }

  #imageAt(x: number, y: number): ImageBitmap {
    const size = 2 * this.#reach + 1;
    const canvas = new OffscreenCanvas(size, size);
    const pen = canvas.getContext('2d') as OffscreenCanvasRenderingContext2D;
    pen.translate(this.#reach + x, this.#reach + y);
    pen.scale(this.#ratio, this.#ratio);
    paint(pen, this.#marks);
    return canvas.transferToImageBitmap();
  }
}

function reachOf(part: SVGGraphicsElement, x: number, y: number): number {
  const { left, right, top, bottom, width } = part.getBoundingClientRect();
  return width === 0 ? 0 : Math.max(x - left, right - x, y - top, bottom - y);
}
