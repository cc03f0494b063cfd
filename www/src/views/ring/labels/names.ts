import { fittedNames, nameWidth } from '../../../ui/graphics/names.js';
import type { Geometry } from '../geometry/geometry.js';
import { type Measure, MIN_FONT } from './spots.js';

/** The names written inside the servers' shapes, starting with server 1, and their font size. */
export interface Inscriptions {
  texts: readonly string[];
  size: number;
}

/** The maximum width of a name inside a shape, in radii. */
const MAX_NAME_WIDTH = 1.8;
/** The radius of a server in a small figure. */
const SMALL_RADIUS = 19;

/** Whether any name may be too long for its shape, and so need a line in the server's label. */
export const hasLongName = (names: readonly string[]): boolean =>
  names.some((name) => nameWidth(name, MIN_FONT) > MAX_NAME_WIDTH * SMALL_RADIUS);

/** Fits the names into the shapes. It reduces the font size first, and abbreviates only if that is not enough. */
export function fitInscriptions(names: readonly string[], { radius }: Geometry, measure: Measure): Inscriptions {
  const usual = Math.max(radius * 0.6, MIN_FONT);
  if (names.every((name) => /^S\d\d?$/.test(name))) return { texts: names, size: usual };
  const widthOf = (text: string, size: number) => measure(text, size, true);
  const texts = fittedNames(names, MIN_FONT, MAX_NAME_WIDTH * radius, widthOf, (text) => text);
  const widest = Math.max(...texts.map((text) => widthOf(text, MIN_FONT)));
  return { texts, size: Math.max(MIN_FONT, Math.min(usual, (MIN_FONT * MAX_NAME_WIDTH * radius) / widest)) };
}
