import { directionKey } from '../../model/stage-facts.js';
import type { StrokeLook, Strokes } from './brush.js';
import { type Easel, setUpEasel } from './easel.js';
import type { Lane, RingGeometry } from './geometry.js';
import { Hand } from './hand.js';
import { MarkPicture, type Subject } from './mark-picture.js';
import type { MessageMark } from './message-mark.js';
import type { ServerMark } from './server-mark.js';

/** Frames between two looks at the colours of the page, which the user may change at any time. */
const LOOK_EVERY = 8;
/** Looks that are learnt for one frame. Messages differ by the number of their entries, and each look takes milliseconds. */
const NEXT_FACES = 4;
/** More dots than that for each pixel nobody can see. */
const MAX_RATIO = 3;

/** A part of a lane behind one message or more. */
interface Tail {
  lane: Lane;
  face: string;
  from: number;
  to: number;
}

/** Paints what moves in a crowded ring: messages, and the timers of servers. Their looks are those of their elements. */
export class MotionPainter {
  readonly #easel: Easel;
  readonly #pictures = new Map<string, MarkPicture>();
  readonly #strokes = new Map<string, { look: StrokeLook; lines: number[]; arcs: number[] }>();
  readonly #tails = new Map<number, Tail>();
  readonly #newFaces = new Set<string>();
  #images: ImageBitmap[] = [];
  #imagesSent = 0;
  #ratio = 1;
  #looksOf = '';
  #colours = '';
  #frames = 0;
  #isClear = true;
  /** What is near to it is left to elements, which can be used. */
  readonly hand: Hand;

  /** One that paints above all else in an element. `onDown`: as for the hand. */
  static async make(root: HTMLElement, onDown: () => void): Promise<MotionPainter> {
    return new MotionPainter(new Hand(root, onDown), root, await setUpEasel());
  }

  private constructor(hand: Hand, root: HTMLElement, easel: Easel) {
    this.#easel = easel;
    this.hand = hand;
    root.append(easel.canvas);
    easel.canvas.setAttribute('class', 'motion');
    easel.canvas.setAttribute('aria-hidden', 'true');
  }

  /** There is nothing on the canvas. */
  get isClear(): boolean {
    return this.#isClear;
  }

  /** Whether it can paint a message in the next frame. */
  accepts({ face }: MessageMark): boolean {
    if (this.#pictures.has(face)) return true;
    if (this.#newFaces.size < NEXT_FACES) this.#newFaces.add(face);
    return this.#newFaces.has(face);
  }

  paint(messages: readonly MessageMark[], servers: readonly ServerMark[], geometry: RingGeometry): void {
    this.#prepare(geometry);
    for (const server of servers) this.#addTimer(server);
    for (const message of messages) this.#addTail(message);
    for (const tail of this.#tails.values()) this.#addLine(tail);
    this.#tails.clear();
    // The badges of servers lie above their timers.
    const subjects = [...servers.flatMap(({ badges }) => (badges.face === '' ? [] : [badges])), ...messages];
    const pictures = new Int16Array(subjects.length * 3);
    for (const [i, subject] of subjects.entries()) {
      this.#pictureOf(subject).place(subject.x * this.#ratio, subject.y * this.#ratio, pictures, i * 3, this.#frames);
    }
    this.#send(geometry, pictures);
  }

  /** Leaves nothing on the canvas. */
  clear(geometry: RingGeometry): void {
    if (this.#isClear) return;
    this.#isClear = true;
    this.#clearStrokes();
    this.#send(geometry, new Int16Array());
  }

  dispose(): void {
    this.#easel.dispose();
  }

  /** Looks are of one size and one theme. */
  #prepare({ message }: RingGeometry): void {
    this.#isClear = false;
    this.#newFaces.clear();
    this.#clearStrokes();
    if (this.#frames++ % LOOK_EVERY === 0) this.#colours = getComputedStyle(this.#easel.canvas).color;
    this.#ratio = Math.min(MAX_RATIO, devicePixelRatio);
    const key = `${this.#ratio} ${message} ${this.#colours}`;
    if (key === this.#looksOf) return;
    this.#looksOf = key;
    this.#pictures.clear();
    this.#strokes.clear();
    this.#imagesSent = 0;
  }

  #clearStrokes(): void {
    for (const { lines, arcs } of this.#strokes.values()) lines.length = arcs.length = 0;
  }

  #send({ width, height }: RingGeometry, pictures: Int16Array<ArrayBuffer>): void {
    const strokes: Strokes[] = [];
    for (const like of this.#strokes.values()) if (like.lines.length + like.arcs.length > 0) strokes.push(like);
    const [images, imagesFrom] = [this.#images, this.#imagesSent];
    this.#images = [];
    this.#imagesSent += images.length;
    const dots = (size: number) => Math.round(Math.floor(size) * this.#ratio);
    this.#easel.paint({ columns: dots(width), rows: dots(height), strokes, pictures, images, imagesFrom });
  }

  #pictureOf(subject: Subject): MarkPicture {
    let picture = this.#pictures.get(subject.face);
    if (!picture) {
      picture = new MarkPicture(subject, this.#ratio, (image) => this.#imagesSent + this.#images.push(image) - 1);
      this.#pictures.set(subject.face, picture);
    }
    return picture;
  }

  #strokesOf(face: string, element: SVGElement): { lines: number[]; arcs: number[] } {
    let strokes = this.#strokes.get(face);
    if (!strokes) {
      strokes = { look: lookOf(element, this.#ratio), lines: [], arcs: [] };
      this.#strokes.set(face, strokes);
    }
    return strokes;
  }

  #addTimer({ timer }: ServerMark): void {
    if (timer.left === 0) return;
    const ratio = this.#ratio;
    this.#strokesOf(timer.face, timer.element).arcs.push(
      timer.x * ratio,
      timer.y * ratio,
      timer.radius * ratio,
      timer.left,
    );
  }

  /** Tails that touch become one line. On a full lane that is one instead of dozens, and looks the same. */
  #addTail(mark: MessageMark): void {
    const { lane, face, progress, trail } = mark;
    if (!this.#strokes.has(face)) {
      // A hidden mark has no look. Its picture is taken after this one.
      mark.draw();
      this.#strokesOf(face, mark.tail);
    }
    const [from, to] = [progress - trail, progress];
    const key = directionKey(lane.from, lane.to);
    const last = this.#tails.get(key);
    if (last?.face === face && from <= last.to && to >= last.from) {
      last.from = Math.min(last.from, from);
      last.to = Math.max(last.to, to);
      return;
    }
    if (last) this.#addLine(last);
    this.#tails.set(key, { lane, face, from, to });
  }

  #addLine({ lane: { start, end }, face, from, to }: Tail): void {
    const place = (part: number) => [
      (start.x + (end.x - start.x) * part) * this.#ratio,
      (start.y + (end.y - start.y) * part) * this.#ratio,
    ];
    this.#strokes.get(face)?.lines.push(...place(from), ...place(to));
  }
}

function lookOf(element: SVGElement, ratio: number): StrokeLook {
  const style = getComputedStyle(element);
  const { stroke, strokeWidth, strokeLinecap, strokeDasharray } = style;
  const isDashed = strokeDasharray !== 'none' && !element.hasAttribute('pathLength');
  return {
    stroke,
    opacity: Number(style.opacity) * Number(style.strokeOpacity),
    width: Number.parseFloat(strokeWidth) * ratio,
    cap: strokeLinecap as CanvasLineCap,
    // The dashes of a timer are how much of it is left.
    dash: isDashed ? strokeDasharray.split(',').map((length) => Number.parseFloat(length) * ratio) : [],
  };
}
