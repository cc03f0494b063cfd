// Finds the empty room in a block.

import type { Mark, Rectangle, TextMark } from '../../ui/graphics/marks.js';
import { measure } from '../../ui/graphics/text.js';
import { type Block, moved } from './blocks.js';

type Point = [x: number, y: number];

/** Without the empty room at its left and its right. The text `overhanging` may reach beyond the result. */
export function cropped(block: Block, overhanging?: string): Block {
  const marks = block.marks.filter((mark) => mark.kind !== 'text' || mark.text !== overhanging);
  const edges = marks.flatMap(pointsOf).map(([x]) => x);
  if (edges.length === 0) return block;
  const left = Math.max(0, Math.floor(edges.reduce((a, b) => Math.min(a, b))));
  const right = Math.min(block.width, Math.ceil(edges.reduce((a, b) => Math.max(a, b))));
  return { ...block, width: right - left, marks: moved(block.marks, -left, 0) };
}

/** Whether each text, and each part of a path, lies wholly on one side of a rectangle. */
export function isClear({ marks }: Block, [left, top, width, height]: Rectangle): boolean {
  const sides: ((point: Point) => boolean)[] = [
    ([x]) => x <= left,
    ([x]) => x >= left + width,
    ([, y]) => y <= top,
    ([, y]) => y >= top + height,
  ];
  const parts = marks.flatMap((mark): Mark[] =>
    mark.kind === 'text' ? [mark] : mark.d.split(/(?=M)/).map((d) => ({ ...mark, d })),
  );
  return parts.map(pointsOf).every((points) => sides.some((isBeyond) => points.every(isBeyond)));
}

/** Points whose bounding box encloses a mark. Marks may only have been moved, and their text is centred on its y. */
function pointsOf(mark: Mark): Point[] {
  const points = mark.kind === 'text' ? textPoints(mark) : pathPoints(mark.d);
  return points.map(([x, y]) => [x + mark.matrix[4], y + mark.matrix[5]]);
}

function textPoints({ text, x, y, size, weight, anchor }: TextMark): Point[] {
  if (!text) return [];
  const width = measure(text, size, weight !== '400');
  const left = x - width * { start: 0, middle: 0.5, end: 1 }[anchor];
  return [
    [left, y - size / 2],
    [left + width, y + size / 2],
  ];
}

/** How many numbers a path command takes. The last two are its end, except in `h` and `v`. */
const COUNTS: Record<string, number> = { h: 1, v: 1, q: 4, c: 6, a: 7 };

function pathPoints(d: string): Point[] {
  const points: Point[] = [];
  let [x, y] = [0, 0];
  for (const [, command = '', rest = ''] of d.matchAll(/([mlhvqca])([^a-z]*)/gi)) {
    const name = command.toLowerCase();
    const count = COUNTS[name] ?? 2;
    const numbers = rest.match(/-?\d*\.?\d+/g)?.map(Number) ?? [];
    const next = (from: number, at: number) => (command === name ? from : 0) + (numbers[at] ?? 0);
    for (let end = count; end <= numbers.length; end += count) {
      if (name !== 'v') x = next(x, end - Math.min(count, 2));
      if (name !== 'h') y = next(y, end - 1);
      points.push([x, y]);
    }
  }
  return points;
}
