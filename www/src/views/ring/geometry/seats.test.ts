import { expect, test } from 'vitest';
import { serverPosition } from './geometry.js';
import { layOutRoundRing } from './round-ring.js';
import { seatBySide } from './seats.js';
import { slide } from './slide.js';
import { distance } from './walls.js';

const ids = (count: number) => Array.from({ length: count }, (_, i) => i + 1);
const ring = (...groups: number[][]) =>
  layOutRoundRing({ width: 745, height: 456, hasFooter: true, groups, seats: seatBySide(groups) });
const twoWays = (count: number) =>
  ids(2 ** (count - 1) - 1).map((bits) =>
    [0, 1].map((side) => ids(count).filter((id) => ((bits >> (id - 1)) & 1) === side)),
  );
/** How often the side changes around the ring. */
const borders = (seats: number[], groups: number[][]) =>
  seats.map((id) => groups.findIndex((side) => side.includes(id))).filter((side, i, all) => side !== all.at(i - 1))
    .length;

test.each([
  [5, 2],
  [9, 4],
])('each side of %i servers sits together, and at most %i move', (count, most) => {
  for (const groups of twoWays(count)) {
    const seats = seatBySide(groups);
    expect(seats.toSorted()).toEqual(ids(count));
    expect(borders(seats, groups)).toBe(2);
    expect(seats.filter((id, i) => id !== i + 1).length).toBeLessThanOrEqual(
      borders(ids(count), groups) > 2 ? most : 0,
    );
  }
});

test('every two-way partition of five servers has islands', () => {
  for (const groups of twoWays(5)) expect(ring(...groups).islands).toHaveLength(2);
});

test.each([3, 5, 8, 25])('25 servers sit in %i sides', (sides) => {
  const groups = ids(sides).map((side) => ids(25).filter((id) => id % sides === side - 1));
  expect(borders(seatBySide(groups), groups)).toBe(sides);
  expect(new Set(seatBySide(groups)).size).toBe(25);
});

test('two servers that swap pass each other, and the islands wait for them', () => {
  const [from, to] = [ring(ids(5)), ring([1, 3], [2, 4, 5])];
  for (let ms = 0; ms < 600; ms += 20) {
    const now = slide(from, to, ms) ?? to;
    expect(now.islands).toEqual([]);
    for (const a of ids(5))
      for (const b of ids(a - 1))
        expect(distance(serverPosition(now, a), serverPosition(now, b))).toBeGreaterThan(2 * to.radius);
  }
  expect(slide(from, to, 600)).toBe(to);
  expect(slide(from, ring([1, 2], [3, 4, 5]), 0)).toBeUndefined();
  expect(slide(from, ring(ids(6)), 0)).toBeUndefined();
});
