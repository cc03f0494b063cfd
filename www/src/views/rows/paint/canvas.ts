// Collects the marks of one part of the view, and what the legend must say about them.

import { box, type Mark, n, type PathMark, path, type TextMark, text } from '../../../ui/graphics/marks.js';
import type { Colour } from '../../../ui/graphics/palette.js';
import { FONT, type View } from '../layout/view.js';
import { inTypedOrder } from '../strings.js';
import type { LegendKey } from './legend.js';

/** Lighter colours are made by opacity, so that each mark follows one of the theme's colours. */
export type Paint = Partial<Omit<PathMark, 'fill' | 'stroke'>> & { fill?: Colour; stroke?: Colour };
export type TextStyle = Partial<Pick<TextMark, 'size' | 'anchor'>> & { fill?: Colour; isBold?: boolean };

/** The background of a highlighted server or client. */
export const HIGHLIGHT_PAINT: Paint = { fill: 'accent', fillOpacity: 0.1 };
export const WALL_PAINT: Paint = { stroke: 'danger', strokeWidth: 1.5, dash: [5, 5] };
export const TIMER_PAINT: Paint = { strokeWidth: 1.75, strokeOpacity: 0.5 };
/** The corners of the background of a row, or of a side of a partition. */
export const ROW_RADIUS = 10;
/** A line of one pixel is sharp if it runs through the centres of pixels. */
export const HALF_PIXEL = 0.5;
/** SVG draws no arc that ends where it begins. */
const MAX_ARC = 0.995;
const DIMMED_OPACITY = { fill: 0.4, stroke: 0.6 };
const CROSS = { armPx: 3.5, backgroundRadius: 5.5, strokeWidth: 1.8 };

export class Canvas {
  readonly marks: Mark[] = [];
  readonly legendKeys = new Set<LegendKey>();
  readonly #view: View;

  constructor(view: View) {
    this.#view = view;
  }

  path(d: string, { fill, stroke, ...paint }: Paint): void {
    const { palette } = this.#view;
    const colours = { fill: fill ? palette[fill] : null, stroke: stroke ? palette[stroke] : null };
    if (d) this.marks.push(path(d, { cap: 'round', ...paint, ...colours }));
  }

  box(x: number, y: number, width: number, height: number, radius: number, paint: Paint): void {
    this.path(box(x, y, width, height, radius), paint);
  }

  dot(x: number, y: number, r: number, paint: Paint): void {
    this.path(`M${n(x - r)} ${n(y)}a${r} ${r} 0 1 1 ${2 * r} 0a${r} ${r} 0 1 1 ${-2 * r} 0`, paint);
  }

  /** A part of a circle, from 0 to 1, clockwise from its top. */
  arc(x: number, y: number, r: number, part: number, paint: Paint): void {
    const angle = 2 * Math.PI * Math.min(part, MAX_ARC);
    const end = `${n(r * Math.sin(angle))} ${n(r - r * Math.cos(angle))}`;
    this.path(`M${n(x)} ${n(y - r)}a${r} ${r} 0 ${Number(part > 0.5)} 1 ${end}`, paint);
  }

  /** An arrowhead that points to the right, with its tip at x. */
  arrowhead(x: number, y: number, paint: Paint): void {
    this.path(`M${n(x)} ${n(y)}l-6 -3.4v6.8z`, paint);
  }

  cross(x: number, y: number, opacity = 1): void {
    const { armPx, backgroundRadius, strokeWidth } = CROSS;
    const px = 2 * armPx;
    this.dot(x, y, backgroundRadius, { fill: 'surface' });
    this.path(`M${n(x - armPx)} ${n(y - armPx)}l${px} ${px}m0 ${-px}l${-px} ${px}`, {
      stroke: 'danger',
      strokeWidth,
      opacity,
    });
  }

  /** Returns the width of the text. */
  text(
    words: string,
    x: number,
    y: number,
    { fill = 'muted', isBold, size = FONT.small, ...style }: TextStyle = {},
  ): number {
    const look = { ...style, size, fill: this.#view.palette[fill], weight: isBold ? '600' : '400' };
    if (words)
      this.marks.push(text(inTypedOrder(words), x, y, { ...look, font: 'system-ui,sans-serif', baseline: 'central' }));
    return this.#view.measure(words, size, isBold);
  }

  /** Paints faintly if `isDimmed`. Texts become grey instead, so that they stay legible. */
  dimmed<Result>(isDimmed: boolean, paint: () => Result): Result {
    const first = this.marks.length;
    const result = paint();
    for (const mark of isDimmed ? this.marks.slice(first) : []) {
      if (mark.kind === 'text') mark.fill = this.#view.palette.muted;
      else mark.opacity *= mark.stroke ? DIMMED_OPACITY.stroke : DIMMED_OPACITY.fill;
    }
    return result;
  }

  /** A centred text with a line through it. */
  struck(words: string, x: number, y: number, fill: Colour): void {
    const px = this.text(words, x, y, { fill, anchor: 'middle' });
    this.path(`M${n(x - px / 2)} ${n(y + HALF_PIXEL)}h${n(px)}`, { stroke: 'danger', strokeOpacity: 0.75 });
  }
}
