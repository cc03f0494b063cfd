import { measure } from './text.js';

/** The width of a text in pixels. */
export type Measure = (text: string, size: number, isBold?: boolean) => number;

/** The cache of text widths is cleared when it grows beyond this size. */
const MAX_CACHED = 2000;

/** Returns a function that measures text in the element's current font. */
export function measureIn(element: Element): Measure {
  const { fontFamily, fontWeight, textRendering } = getComputedStyle(element);
  const context = document.createElement('canvas').getContext('2d') as CanvasRenderingContext2D;
  if (textRendering.toLowerCase() === 'geometricprecision') context.textRendering = 'geometricPrecision';
  const widths = new Map<string, number>();
  return (text, size, isBold) => {
    // All digits are measured as 0, so that a label does not move when its number changes.
    const letters = text.replace(/\d/g, '0');
    const font = `${isBold ? 600 : fontWeight} ${size}px ${fontFamily}`;
    let width = widths.get(font + letters);
    if (width === undefined) {
      if (widths.size > MAX_CACHED) widths.clear();
      context.font = font;
      width = context.measureText(letters).width;
      widths.set(font + letters, width);
    }
    return width;
  };
}

/** A post measures as its poster does. If the page sets `--raft-font`, a text gets more room where that font needs it. */
export function measureInPost(element: Element): Measure {
  if (getComputedStyle(element).fontFamily.startsWith('system-ui, sans-serif')) return measure;
  const inFont = measureIn(element);
  return (...text) => Math.max(measure(...text), inFont(...text));
}
