import type { Geometry } from './geometry.js';
import { between } from './walls.js';

const SLIDE_MS = 600;

/**
 * The ring at a moment of a change of seats; `undefined` if the seats are the same. Each server keeps to its left, so two that swap
 * pass each other. The islands appear when they have arrived.
 */
export function slide(from: Geometry, to: Geometry, elapsedMs: number): Geometry | undefined {
  const fraction = elapsedMs / SLIDE_MS;
  if (fraction >= 1) return to;
  const order = (a: Geometry, b: Geometry) => [...a.places.keys()].filter((id) => b.places.has(id)).join();
  if (order(from, to) === order(to, from)) return undefined;
  const eased = (1 - Math.cos(Math.PI * fraction)) / 2;
  const places = [...to.places].map(([id, end]) => {
    const start = from.places.get(id) ?? end;
    const [dx, dy] = [end.x - start.x, end.y - start.y];
    const bow = (Math.sin(Math.PI * eased) * 1.5 * to.radius) / Math.max(Math.hypot(dx, dy), 2 * to.radius);
    const { x, y } = between(start, end, eased);
    return [id, { x: x + dy * bow, y: y - dx * bow, above: (eased < 0.5 ? start : end).above }] as const;
  });
  return { ...to, places: new Map(places), islands: [], walls: [], label: null };
}
