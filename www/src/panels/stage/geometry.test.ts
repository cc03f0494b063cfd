import { expect, test } from 'vitest';
import { lane, layOut, type Point, partedBy, placeOf, serverAt, spanOf } from './geometry.js';

const ids = (count: number) => Array.from({ length: count }, (_, i) => i + 1);
const stage = (groups: number[][], width: number, height: number) =>
  layOut({ groups, width, height, hasClients: true, hasFooter: true });
const SIZES = [
  [985, 280],
  [985, 220],
  [370, 285],
  [680, 340],
] as const;

const five = stage([ids(5)], 600, 450);
const { places } = five;
const at = (id: number): Point => placeOf(five, id);
const line = (from: Point, to: Point): Point[] =>
  Array.from({ length: 20 }, (_, i) => ({
    x: from.x + ((to.x - from.x) * i) / 19,
    y: from.y + ((to.y - from.y) * i) / 19,
  }));

test('a line across parts those on one side from those on the other', () => {
  const y = (at(2).y + at(3).y) / 2;
  const group = partedBy(line({ x: 0, y }, { x: 600, y }), places);
  expect([group, [1, 2, 3, 4, 5].filter((id) => !group?.includes(id))]).toContainEqual([3, 4]);
});

test('a loop around a server parts that one', () => {
  const { x, y } = at(2);
  const loop = Array.from({ length: 24 }, (_, i) => ({
    x: x + 60 * Math.cos((i / 23) * 6.2),
    y: y + 60 * Math.sin((i / 23) * 6.2),
  }));
  expect(partedBy(loop, places)).toEqual([2]);
});

test('a stroke that parts nothing, or is hardly one, is none', () => {
  expect(partedBy(line({ x: 0, y: 0 }, { x: 600, y: 0 }), places)).toBeNull();
  expect(partedBy(line({ x: 300, y: 200 }, { x: 310, y: 205 }), places)).toBeNull();
  expect(partedBy([{ x: 1, y: 1 }], places)).toBeNull();
});

test('up to 25 servers stay inside the stage and apart from each other', () => {
  for (const [width, height] of SIZES) {
    for (let count = 1; count <= 25; count++) {
      const { places, radius, timer } = stage([ids(count)], width, height);
      const all = [...places.values()];
      expect(all).toHaveLength(count);
      for (const [i, a] of all.entries()) {
        expect(Math.min(a.x, a.y, width - a.x, height - a.y)).toBeGreaterThanOrEqual(radius + timer);
        for (const b of all.slice(i + 1))
          expect(Math.hypot(a.x - b.x, a.y - b.y), `${count} in ${width}`).toBeGreaterThan(2 * (radius + timer));
      }
    }
  }
});

test('the sides of a partition lie on either side of a wall, where their messages stop', () => {
  for (const [width, height] of SIZES) {
    const geometry = stage(
      [
        [1, 4],
        [2, 3, 5],
      ],
      width,
      height,
    );
    expect(geometry.walls).toHaveLength(1);
    const [wall = 0] = geometry.walls;
    expect(ids(5).filter((id) => placeOf(geometry, id).x < wall)).toEqual([1, 4]);
    expect(lane(geometry, 1, 3).end.x).toBeLessThan(wall);
    expect(lane(geometry, 3, 1).end.x).toBeGreaterThan(wall);
  }
});

test('sides that do not fit share one ring', () => {
  expect(
    stage(
      ids(9).map((id) => [id]),
      370,
      285,
    ),
  ).toEqual(stage([ids(9)], 370, 285));
});

test('a quorum spans a polygon that holds no other server', () => {
  const geometry = stage([ids(9)], 583, 410);
  expect(spanOf(geometry, [1])).toBe('');
  expect(spanOf(geometry, [1, 4])).toMatch(/^M[\d.]+ [\d.]+L[\d.]+ [\d.]+$/);
  const span = spanOf(geometry, [1, 3, 6]);
  const corners = [...span.matchAll(/([\d.]+) ([\d.]+)/g)].map(([, x, y]) => ({ x: Number(x), y: Number(y) }));
  expect(span.endsWith('Z')).toBe(true);
  // The corners themselves may count as inside or outside.
  const inside = partedBy([...corners, corners[0] as Point], geometry.places) ?? [];
  expect(inside.filter((id) => ![1, 3, 6].includes(id))).toEqual([]);
});

test('a point near a server is at it', () => {
  const { x, y } = at(3);
  expect(serverAt(five, { x: x + 10, y: y - 10 })).toBe(3);
  expect(serverAt(five, { x: 300, y: 225 })).toBeNull();
});
