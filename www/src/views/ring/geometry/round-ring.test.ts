import { expect, test } from 'vitest';
import { randomOf } from '../../../../../course/grader/simulation/random.js';
import { testSample } from '../../../../testing/sample.js';
import { MIN_FONT } from '../labels/spots.js';
import { tableHeight } from '../voters/room.js';
import { FOOTER, type Geometry, lane, layOut, type Point, serverPosition } from './geometry.js';
import { layOutRoundRing } from './round-ring.js';

/** The cluster view's size in several windows. */
const LAPTOP = { width: 745, height: 456 };
const PHONE = { width: 374, height: 288 };
const SIZES = [LAPTOP, PHONE, { width: 1080, height: 719 }, { width: 794, height: 250 }, { width: 670, height: 170 }];

const ids = (count: number) => Array.from({ length: count }, (_, i) => i + 1);
const ring = (groups: number[][], size = LAPTOP, below = 0) =>
  layOutRoundRing({ ...size, groups, below, hasFooter: true });
const isolating = (id: number, count: number) => [[id], ids(count).filter((other) => other !== id)];

/** How often an edge goes around a point. */
function winding(edge: readonly Point[], { x, y }: Point): number {
  const angles = edge.map((point) => Math.atan2(point.y - y, point.x - x));
  const wraps = angles.map((angle, i) => Math.round(((angles.at(i - 1) as number) - angle) / (2 * Math.PI)));
  return wraps.reduce((sum, wrap) => sum + wrap, 0);
}

/** The servers that are not wholly on their own island, or partly on another. */
function misplaced({ islands = [], groups, places, radius }: Geometry): number[] {
  const isRight = (id: number, at: Point) =>
    islands.every(
      (edge, i) =>
        winding(edge, at) === Number(groups[i]?.includes(id)) &&
        edge.every(({ x, y }) => Math.hypot(x - at.x, y - at.y) >= radius),
    );
  return [...places].flatMap(([id, at]) => (isRight(id, at) ? [] : [id]));
}

testSample(ids(25).slice(1))('none of %i servers is ever on the island of another side', (count) => {
  const random = randomOf(count);
  const below = (limit: number) => Math.floor(random() * limit);
  let drawn = 0;
  for (const size of SIZES)
    for (let trial = 0; trial < 8; trial++) {
      const sides = ids(count).map(() => below(2 + (trial % 3)));
      // In most trials each side is a run of neighbours.
      if (trial > 1) sides.sort().push(...sides.splice(0, below(count)));
      const groups = [...new Set(sides)].map((side) => ids(count).filter((id) => sides[id - 1] === side));
      const geometry = ring(trial === 7 ? isolating(1 + below(count), count) : groups, size, tableHeight(below(2) * 2));
      expect(misplaced(geometry), JSON.stringify([geometry.groups, size])).toEqual([]);
      if (!geometry.islands) continue;
      expect(geometry.islands).toHaveLength(geometry.groups.length);
      drawn++;
    }
  expect(drawn).toBeGreaterThan(0);
});

test.each([
  [3, PHONE],
  [5, PHONE],
  [5, LAPTOP],
  [9, LAPTOP],
])('one isolated server of %i has an island of its own in %o', (count, size) => {
  for (const id of ids(count)) {
    const geometry = ring(isolating(id, count), size);
    expect(geometry.islands).toHaveLength(2);
    expect(misplaced(geometry)).toEqual([]);
  }
});

test('sides that alternate have no islands, and neither has a figure', () => {
  expect(ring([[1, 3], [2, 4], [5]]).islands).toBeUndefined();
  expect(layOut({ ...LAPTOP, groups: isolating(1, 5), hasFooter: true }).islands).toBeUndefined();
});

test('a partition stops only the messages to another side', () => {
  const [whole, parted] = [ring([ids(9)]), ring(isolating(1, 9))];
  expect(lane(parted, 9, 2)).toEqual(lane(whole, 9, 2));
  expect(lane(parted, 1, 5).end.y).toBeLessThan(serverPosition(parted, 3).y);
});

test.each([3, 5, 7, 9])('on a laptop, %i servers form a round ring that is clear of the voter table', (count) => {
  for (const rows of [0, 3, 4]) {
    const { places, width, height, radius, beside = 0, scale } = ring([ids(count)], LAPTOP, tableHeight(rows));
    const xs = [...places.values()].map(({ x }) => x);
    const ys = [...places.values()].map(({ y }) => y);
    expect((Math.max(...xs) - Math.min(...xs)) / (Math.max(...ys) - Math.min(...ys))).toBeLessThanOrEqual(1.6);
    expect(beside > 0).toBe(rows > 0);
    // The table stands in the lower right corner, above the buttons.
    const top = height - 2 * FOOTER - tableHeight(rows);
    for (const { x, y } of places.values()) expect(x + radius).toBeLessThan(y + radius < top ? width : width - beside);
    expect(MIN_FONT * scale).toBeCloseTo(12);
  }
});

test('a stage that is tiny, or not yet measured, still has a ring', () => {
  for (const width of [0, 40, 374, 493])
    for (const height of [0, 20, 130])
      for (const rows of [0, 4]) {
        const geometry = ring(isolating(1, 6), { width, height }, tableHeight(rows));
        expect(geometry.scale).toBeGreaterThan(0);
        expect(serverPosition(geometry, 4).y).toBeGreaterThan(serverPosition(geometry, 1).y);
      }
});

test('on a low phone stage, a ring that flattens keeps the size of its text', () => {
  const plan = { width: 374, height: 185, groups: [ids(5)], hasFooter: true };
  expect(layOutRoundRing(plan).scale).toBeLessThan(0.8);
  expect(layOutRoundRing({ ...plan, flattens: true }).scale).toBeGreaterThanOrEqual(1);
});
