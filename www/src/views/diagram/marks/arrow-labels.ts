import { widthOf } from '../../../ui/graphics/letters.js';
import { type Geometry, type Point, SCALE } from '../geometry.js';
import type { Arrow } from '../history.js';
import type { Colour, Label, Shape } from './shapes.js';

const SIZE = 10;
/** Shorter arrows have no room for a sign. */
const MIN_LENGTH = 28;
/** The distance of a name from the sender's lane, which puts it between two lanes. */
const BESIDE_LANE = 18;
/** `widthOf` is an average, and capitals are wider. */
const SLACK = 1.1;

type Edges = Pick<Geometry, 'gutter' | 'width' | 'height'>;
type Extent = [left: number, right: number];

/** Labels for messages. A label is left out if it would cover another. */
export class ArrowLabels {
  readonly labels: Label[] = [];
  readonly #others: Label[];
  readonly #edges: Edges | undefined;
  /** For each kind of request and sender, where it was last named. */
  readonly #named = new Map<string, number>();

  /** `others` are the shapes that are in the picture already. A figure gives its `edges`: every request is named, within them. */
  constructor(others: readonly Shape[], edges?: Edges) {
    this.#edges = edges;
    this.#others = others.filter((shape) => shape.kind === 'label');
    if (edges) this.#others.push(...others.flatMap(marksAsLabels));
  }

  /** A reply is labelled with its result, an AppendEntries with its number of entries, and another request with its name. */
  add({ kind, success, entries, fromLane }: Arrow, start: Point, end: Point, colour: Colour = 'ink'): void {
    const isShort = Math.hypot(end.x - start.x, end.y - start.y) < MIN_LENGTH;
    if (kind === null || (isShort && !this.#edges)) return;
    const along = (part: number) => ({ x: start.x + (end.x - start.x) * part, y: start.y + (end.y - start.y) * part });
    const look = { kind: 'label', size: SIZE, fill: success === false ? 'danger' : 'ink', halo: 'surface' } as const;
    const sign = (text: string, parts: number[]) =>
      isShort || this.#place(parts.map((part) => ({ ...look, ...along(part), text, anchor: 'middle', bold: true })));
    if (success !== null) sign(success ? '✓' : '✗', [0.7, 0.5]);
    else if (kind === 'AppendEntries' && entries > 0) sign(`+${entries}`, [0.4, 0.6]);
    if (success !== null || (kind === 'AppendEntries' && !this.#edges)) return;
    // A broadcast is named once, to the left of its arrows.
    const broadcast = `${kind} ${fromLane}`;
    if (start.x - (this.#named.get(broadcast) ?? Number.NEGATIVE_INFINITY) < widthOf(kind, SIZE)) return;
    const dy = end.y > start.y ? BESIDE_LANE : -BESIDE_LANE;
    const name = (anchor: 'start' | 'middle' | 'end', by: number): Label => ({
      ...look,
      x: start.x - 3,
      y: start.y + by,
      text: kind,
      anchor,
      ...(this.#edges && { fill: colour }),
    });
    const left = [name('end', dy), name('end', -dy)];
    // A figure also tries the rows beyond the lane's own labels, on the side that the arrow does not take.
    const beyond = [1, 1.4, 2].flatMap((rows) => [name('middle', -dy * rows), name('start', -dy * rows)]);
    const isPlaced = this.#place(this.#edges ? [...beyond.slice(0, 4), ...left, ...beyond.slice(4)] : left);
    if (isPlaced || !this.#edges) this.#named.set(broadcast, start.x);
  }

  #place(choices: readonly Label[]): boolean {
    const edges = this.#edges;
    const isFree = (label: Label) =>
      (!edges || isWithin(label, edges)) &&
      ![this.#others, this.labels].some((all) => all.some((other) => overlap(label, other)));
    const free = choices.find(isFree);
    if (free) this.labels.push(free);
    return free !== undefined;
  }
}

const isWithin = (label: Label, { gutter, width, height }: Edges): boolean =>
  label.y >= SCALE + SIZE / 2 && label.y <= height - SIZE / 2 && extent(label).every((x) => x >= gutter && x <= width);

/** The marks of events are drawn above the labels. Each takes about the room of one letter. */
function marksAsLabels(shape: Shape): Label[] {
  const at = (x: number, y: number): Label => ({
    kind: 'label',
    x,
    y,
    text: 'M',
    size: SIZE,
    fill: 'ink',
    anchor: 'middle',
  });
  if (shape.kind === 'disc') return [at(shape.x, shape.y)];
  if (shape.kind !== 'polygons') return [];
  const mean = (points: readonly number[], axis: number) =>
    points.reduce((sum, value, i) => (i % 2 === axis ? sum + value : sum), 0) / (points.length / 2);
  return shape.figures.map((points) => at(mean(points, 0), mean(points, 1)));
}

export function overlap(a: Label, b: Label): boolean {
  if (Math.abs(a.y - b.y) >= (a.size + b.size) / 2) return false;
  const [aLeft, aRight] = extent(a);
  const [bLeft, bRight] = extent(b);
  return aLeft < bRight && bLeft < aRight;
}

function extent({ x, text, size, anchor = 'start' }: Label): Extent {
  const width = widthOf(text, size) * SLACK;
  const left = x - width * { start: 0, middle: 0.5, end: 1 }[anchor];
  return [left, left + width];
}
