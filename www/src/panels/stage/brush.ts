/** How lines are drawn. Lengths are in dots. */
export interface StrokeLook {
  stroke: string;
  opacity: number;
  width: number;
  cap: CanvasLineCap;
  dash: readonly number[];
}

/** What is to be seen on a canvas, in dots: little more than numbers, so that it can be handed to a worker at every frame. */
export interface Scene {
  columns: number;
  rows: number;
  strokes: readonly Strokes[];
  /** Pictures above them: for each its place among all images, its left and its top. */
  pictures: Int16Array<ArrayBuffer>;
  /** New images, and the place of the first of them. What had been there and behind is forgotten. */
  images: readonly ImageBitmap[];
  imagesFrom: number;
}

/** Lines that look alike. */
export interface Strokes {
  look: StrokeLook;
  /** x and y of both ends, of one line after the other. */
  lines: readonly number[];
  /** Centre, radius and length in turns of arcs, which begin at the top. */
  arcs: readonly number[];
}

/** Paints scenes on a canvas, in a worker or in the page. */
export class Brush {
  readonly #canvas: HTMLCanvasElement | OffscreenCanvas;
  readonly #pen: CanvasRenderingContext2D | OffscreenCanvasRenderingContext2D;
  readonly #images: ImageBitmap[] = [];

  constructor(canvas: HTMLCanvasElement | OffscreenCanvas) {
    this.#canvas = canvas;
    this.#pen = canvas.getContext('2d') as CanvasRenderingContext2D | OffscreenCanvasRenderingContext2D;
  }

  /** Takes the images of a scene, whether it is painted or another one comes before that. */
  take({ images, imagesFrom }: Scene): void {
    this.#images.length = imagesFrom;
    this.#images.push(...images);
  }

  paint({ columns, rows, strokes, pictures }: Scene): void {
    const pen = this.#pen;
    if (this.#canvas.width !== columns) this.#canvas.width = columns;
    if (this.#canvas.height !== rows) this.#canvas.height = rows;
    pen.clearRect(0, 0, columns, rows);
    for (const like of strokes) this.#stroke(like);
    pen.globalAlpha = 1;
    for (let i = 0; i < pictures.length; i += 3) {
      const image = this.#images[pictures[i] as number];
      if (image) pen.drawImage(image, pictures[i + 1] as number, pictures[i + 2] as number);
    }
  }

  /** Each line is a path of its own: one of many lines that cross each other takes far longer. */
  #stroke({ look, lines, arcs }: Strokes): void {
    const pen = this.#pen;
    pen.strokeStyle = look.stroke;
    pen.globalAlpha = look.opacity;
    pen.lineWidth = look.width;
    pen.lineCap = look.cap;
    pen.setLineDash([...look.dash]);
    for (let i = 0; i < lines.length; i += 4) {
      pen.beginPath();
      pen.moveTo(lines[i] as number, lines[i + 1] as number);
      pen.lineTo(lines[i + 2] as number, lines[i + 3] as number);
      pen.stroke();
    }
    for (let i = 0; i < arcs.length; i += 4) {
      const [x = 0, y = 0, r = 0, turn = 0] = arcs.slice(i, i + 4);
      pen.beginPath();
      pen.arc(x, y, r, -Math.PI / 2, (2 * turn - 0.5) * Math.PI);
      pen.stroke();
    }
  }
}
