import { expect, test } from 'vitest';
import { lane } from '../geometry/geometry.js';
import { layOutRoundRing } from '../geometry/round-ring.js';
import { between } from '../geometry/walls.js';
import { type Box, overlap } from '../labels/placement.js';
import { stretchOf } from './departure.js';

const STAGES = { laptop: { width: 745, height: 456 }, phone: { width: 374, height: 288 } };
/** The widths of a cell with "x=1", and with the longest command that a cell shows. */
const SHORT = 32;
const LONG = 100;

/** The cells of one write, at the moment at which they are sent. */
function cellsOf(stage: keyof typeof STAGES, count: number, from: number, width: number): Box[] {
  const ids = Array.from({ length: count }, (_, i) => i + 1);
  const geometry = layOutRoundRing({ ...STAGES[stage], groups: [ids], hasFooter: true });
  return ids.flatMap((to) => {
    if (to === from) return [];
    const { start, end } = lane(geometry, from, to);
    const [first, last] = stretchOf({ from, to }, width, geometry);
    expect(first).toBeLessThanOrEqual(last);
    return { ...between(start, end, first), width, height: 2 * geometry.message };
  });
}

const pairsOf = (cells: Box[]) => cells.flatMap((one, i) => cells.slice(i + 1).map((other) => [one, other] as const));

test.each([
  ['laptop', 5, SHORT],
  ['laptop', 9, SHORT],
  ['laptop', 5, LONG],
  ['phone', 5, SHORT],
] as const)('on a %s, the cells for %i servers start apart if they are %i px wide', (stage, count, width) => {
  for (let from = 1; from <= count; from++)
    expect(pairsOf(cellsOf(stage, count, from, width)).filter(([a, b]) => overlap(a, b))).toEqual([]);
});

test.each([
  ['laptop', 9, LONG],
  ['phone', 5, LONG],
  ['phone', 9, SHORT],
] as const)(
  'on a %s, no cell for %i servers covers the middle of another if they are %i px wide',
  (stage, count, width) => {
    const middle = (cell: Box) => ({ ...cell, width: 1, height: 1 });
    for (let from = 1; from <= count; from++)
      expect(pairsOf(cellsOf(stage, count, from, width)).filter(([a, b]) => overlap(a, middle(b)))).toEqual([]);
  },
);
