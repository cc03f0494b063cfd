import { box, type Mark, n, type PathMark, path, type TextMark, text } from '../../ui/graphics/marks.js';
import type { Measure } from '../../ui/graphics/measure.js';
import type { Colour, Palette } from '../../ui/graphics/palette.js';

/** The smallest type. */
export const SMALL = 11;

/** Lighter colours are made by opacity, so that each mark follows one of the theme's colours. */
export type Paint = Partial<Omit<PathMark, 'fill' | 'stroke'>> & { fill?: Colour; stroke?: Colour };
export type Type = Partial<Pick<TextMark, 'size' | 'anchor'>> & { fill?: Colour; isBold?: boolean };

/** Collects marks. */
export class Pen {
  readonly marks: Mark[] = [];
  readonly #palette: Palette;
  readonly #measure: Measure;

  constructor({ palette, measure }: { palette: Palette; measure: Measure }) {
    this.#palette = palette;
    this.#measure = measure;
  }

  path(d: string, { fill, stroke, ...paint }: Paint): void {
    const colours = { fill: fill ? this.#palette[fill] : null, stroke: stroke ? this.#palette[stroke] : null };
    if (d) this.marks.push(path(d, { cap: 'round', ...paint, ...colours }));
  }

  box(x: number, y: number, width: number, height: number, radius: number, paint: Paint): void {
    this.path(box(x, y, width, height, radius), paint);
  }

  dot(x: number, y: number, r: number, paint: Paint): void {
    this.path(`M${n(x - r)} ${n(y)}a${r} ${r} 0 1 1 ${2 * r} 0a${r} ${r} 0 1 1 ${-2 * r} 0`, paint);
  }

  /** A part of a circle, clockwise from its top. */
  arc(x: number, y: number, r: number, part: number, paint: Paint): void {
    const angle = 2 * Math.PI * Math.min(part, 0.995);
    const end = `${n(r * Math.sin(angle))} ${n(r - r * Math.cos(angle))}`;
    this.path(`M${n(x)} ${n(y - r)}a${r} ${r} 0 ${Number(part > 0.5)} 1 ${end}`, paint);
  }

  /** It points to the right, with its tip at x. */
  arrowhead(x: number, y: number, paint: Paint): void {
    this.path(`M${n(x)} ${n(y)}l-6 -3.4v6.8z`, paint);
  }

  cross(x: number, y: number, opacity = 1): void {
    this.dot(x, y, 5.5, { fill: 'surface' });
    this.path(`M${n(x - 3.5)} ${n(y - 3.5)}l7 7m0 -7l-7 7`, { stroke: 'danger', strokeWidth: 1.8, opacity });
  }

  /** Returns its width. */
  text(words: string, x: number, y: number, { fill = 'muted', isBold, size = SMALL, ...type }: Type = {}): number {
    const look = { ...type, size, fill: this.#palette[fill], weight: isBold ? '600' : '400' };
    if (words) this.marks.push(text(words, x, y, { ...look, font: 'system-ui,sans-serif', baseline: 'central' }));
    return this.#measure(words, size, isBold);
  }

  /** A centred text with a line through it. */
  struck(words: string, x: number, y: number, fill: Colour): void {
    const px = this.text(words, x, y, { fill, anchor: 'middle' });
    this.path(`M${n(x - px / 2)} ${n(y + 0.5)}h${n(px)}`, { stroke: 'danger', strokeOpacity: 0.75 });
  }
}

export const tintOf = (term: number): Colour => `term-${term % 8}` as Colour;
export const edgeOf = (term: number): Colour => `term-${term % 8}-edge` as Colour;
