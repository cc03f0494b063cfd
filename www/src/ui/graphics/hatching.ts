import { n } from './marks.js';

/** The path of diagonal lines, cut at the edges of an area. */
export function hatchLines({ x, y, width, height }: Record<'x' | 'y' | 'width' | 'height', number>): string {
  const strokes: string[] = [];
  for (let along = 8; along < width + height - 4; along += 9) {
    const [from, to] = [Math.max(0, along - height), Math.min(width, along)];
    strokes.push(`M${n(x + from)} ${n(y + along - from)}L${n(x + to)} ${n(y + along - to)}`);
  }
  return strokes.join('');
}
