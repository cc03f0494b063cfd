import type { Picture } from '../../ui/graphics/caption.js';
import { box, type Mark, n, type PathMark, path, type Rectangle, text } from '../../ui/graphics/marks.js';
import type { Palette, Scene, Shape } from './marks/shapes.js';

/** Width of an exported figure: it is read in a page of text or on a slide. */
export const FIGURE_WIDTH = 1_200;

/** The picture as marks of a figure, with the colours of the theme. */
export function pictureOf({ width, height, plot, plotLeft, frame }: Scene, palette: Palette, font: string): Picture {
  const clip: Rectangle = [plotLeft, 0, width - plotLeft, height];
  const marks = plot.map((shape): Mark => ({ ...markOf(shape, palette, font), clip }));
  return { width, height, marks: [...marks, ...frame.map((shape) => markOf(shape, palette, font))] };
}

function markOf(shape: Shape, palette: Palette, font: string): Mark {
  const opacity = shape.alpha ?? 1;
  if (shape.kind === 'label') {
    const { x, y, size, fill, bold, anchor = 'start', halo } = shape;
    const around = halo ? { stroke: palette[halo], strokeWidth: 3.5 } : {};
    const weight = bold ? '600' : '400';
    return text(shape.text, x, y, {
      fill: palette[fill],
      size,
      weight,
      anchor,
      opacity,
      font,
      baseline: 'central',
      ...around,
    });
  }
  return path(outline(shape), { opacity, ...look(shape, palette) });
}

function look(shape: Exclude<Shape, { kind: 'label' }>, palette: Palette): Partial<PathMark> {
  const stroke = shape.stroke ? palette[shape.stroke] : null;
  const fill = 'fill' in shape && shape.fill ? palette[shape.fill] : null;
  const dash = 'dash' in shape ? (shape.dash ?? []) : [];
  return { fill, stroke, dash, strokeWidth: strokeWidth(shape) };
}

function strokeWidth(shape: Shape): number {
  if (shape.kind === 'lines') return shape.width;
  return 'strokeWidth' in shape ? (shape.strokeWidth ?? 1) : 1.4;
}

function outline(shape: Exclude<Shape, { kind: 'label' }>): string {
  switch (shape.kind) {
    case 'lines':
      return segments(shape.points);
    case 'polygons':
      return shape.figures.map(closed).join('');
    case 'box':
      return box(shape.x, shape.y, Math.max(0, shape.width), shape.height, shape.radius);
    case 'disc':
      return box(shape.x - shape.r, shape.y - shape.r, 2 * shape.r, 2 * shape.r, shape.r);
  }
}

function segments(points: readonly number[]): string {
  let d = '';
  for (let i = 0; i + 3 < points.length; i += 4) {
    const [x1, y1, x2, y2] = points.slice(i, i + 4) as [number, number, number, number];
    d += `M${n(x1)} ${n(y1)}L${n(x2)} ${n(y2)}`;
  }
  return d;
}

function closed(figure: readonly number[]): string {
  let d = '';
  for (let i = 0; i + 1 < figure.length; i += 2)
    d += `${i === 0 ? 'M' : 'L'}${n(figure[i] as number)} ${n(figure[i + 1] as number)}`;
  return `${d}Z`;
}
