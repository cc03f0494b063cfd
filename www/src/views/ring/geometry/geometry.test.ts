import { expect, test } from 'vitest';
import { findSeparatedServers, serverAt } from '../input/pointing.js';
import { lane, layOut, MIN_DISTANCE, minimumSize, type Point, polygonPath, serverPosition } from './geometry.js';
import { between, distance, firstWall } from './walls.js';

const ids = (count: number) => Array.from({ length: count }, (_, i) => i + 1);
const stage = (groups: number[][], width: number, height: number) => layOut({ groups, width, height, hasFooter: true });
const SIZES = [
  [985, 280],
  [985, 220],
  [370, 285],
  [680, 340],
] as const;

const five = stage([ids(5)], 600, 450);
const { places } = five;
const at = (id: number): Point => serverPosition(five, id);
const line = (from: Point, to: Point): Point[] =>
  Array.from({ length: 20 }, (_, i) => ({
    x: from.x + ((to.x - from.x) * i) / 19,
    y: from.y + ((to.y - from.y) * i) / 19,
  }));

test('a line across parts those on one side from those on the other', () => {
  const y = (at(2).y + at(3).y) / 2;
  const group = findSeparatedServers(line({ x: 0, y }, { x: 600, y }), places);
  expect([group, [1, 2, 3, 4, 5].filter((id) => !group?.includes(id))]).toContainEqual([3, 4]);
});

test('a loop around a server parts that one', () => {
  const { x, y } = at(2);
  const loop = Array.from({ length: 24 }, (_, i) => ({
    x: x + 60 * Math.cos((i / 23) * 6.2),
    y: y + 60 * Math.sin((i / 23) * 6.2),
  }));
  expect(findSeparatedServers(loop, places)).toEqual([2]);
});

test('a stroke that parts nothing, or is hardly one, is none', () => {
  expect(findSeparatedServers(line({ x: 0, y: 0 }, { x: 600, y: 0 }), places)).toBeNull();
  expect(findSeparatedServers(line({ x: 300, y: 200 }, { x: 310, y: 205 }), places)).toBeNull();
  expect(findSeparatedServers([{ x: 1, y: 1 }], places)).toBeNull();
});

test('up to 25 servers stay inside any stage and apart from each other, if necessary scaled down', () => {
  for (const size of [...SIZES, [0, 0], [120, 60], [200, 700]] as const) {
    for (let count = 1; count <= 25; count++) {
      const { places, radius, timer, width, height, scale } = stage([ids(count)], size[0], size[1]);
      if (size[0] > 0) expect([width * scale, height * scale]).toEqual(size.map((side) => expect.closeTo(side)));
      const all = [...places.values()];
      expect(all).toHaveLength(count);
      for (const [i, a] of all.entries()) {
        expect(Math.min(a.x, a.y, width - a.x, height - a.y)).toBeGreaterThanOrEqual(radius + timer);
        for (const b of all.slice(i + 1))
          expect(distance(a, b), `${count} in ${size}`).toBeGreaterThan(Math.max(MIN_DISTANCE, 2 * (radius + timer)));
      }
    }
  }
});

test('at or above its minimum size a cluster is not scaled', () => {
  const scaled: string[] = [];
  for (let count = 1; count <= 25; count++)
    for (let width = 296; width <= 1400; width += 28)
      for (const more of [0, 30, 150]) {
        const height = minimumSize(count, width).height + more;
        if (stage([ids(count)], width, height).scale < 1) scaled.push(`${count} in ${width} x ${height}`);
      }
  expect(scaled).toEqual([]);
});

/** Every way to cut a ring of servers into arcs. */
function arcsOf(count: number): number[][][] {
  return Array.from({ length: 2 ** count }, (_, cuts) => {
    const starts = ids(count).filter((id) => cuts & (1 << (id - 1)));
    return starts.map((start, i) => {
      const length = (starts[i + 1] ?? (starts[0] as number) + count) - start;
      return Array.from({ length }, (_, k) => ((start - 1 + k) % count) + 1);
    });
  }).filter(({ length }) => length > 1);
}

test('a partition moves no server, and its walls stop the messages between its sides', () => {
  for (const [width, height] of SIZES)
    for (const count of [2, 3, 4, 5, 7])
      for (const groups of arcsOf(count)) {
        const geometry = stage(groups, width, height);
        expect(geometry.places).toEqual(stage([ids(count)], width, height).places);
        for (const [a, b] of groups.flatMap((group) =>
          group.flatMap((a) =>
            ids(count)
              .filter((b) => !group.includes(b))
              .map((b) => [a, b] as const),
          ),
        )) {
          const from = serverPosition(geometry, a);
          const to = serverPosition(geometry, b);
          const wall = firstWall(geometry.walls, from, to);
          expect(wall, `${a} to ${b} of ${JSON.stringify(groups)}`).toBeLessThan(1);
          expect(distance(from, lane(geometry, a, b).end)).toBeLessThan(wall * distance(from, to) + 1);
        }
      }
});

test('no wall touches a server', () => {
  for (const [width, height] of SIZES)
    for (const groups of [3, 5].flatMap(arcsOf)) {
      const { walls, places, radius } = stage(groups, width, height);
      const points = walls.flatMap(([from, to]) => ids(21).map((i) => between(from, to, (i - 1) / 20)));
      const nearest = Math.min(...points.flatMap((point) => [...places.values()].map((at) => distance(at, point))));
      expect(nearest, `${JSON.stringify(groups)} in ${width} x ${height}`).toBeGreaterThan(radius);
    }
});

test('sides that alternate on the ring are named, and have no wall', () => {
  const { walls, label } = stage(
    [
      [1, 4],
      [2, 3, 5],
    ],
    600,
    450,
  );
  expect(walls).toEqual([]);
  expect(label).not.toBeNull();
  expect(five.label).toBeNull();
});

test('a server that joins later takes a place that was kept free', () => {
  const before = layOut({
    groups: [ids(3)],
    reserved: ids(5),
    width: 600,
    height: 450,
    hasFooter: true,
  });
  expect([...before.places]).toEqual([...places].slice(0, 3));
});

test('a quorum spans a polygon that holds no other server', () => {
  const geometry = stage([ids(9)], 583, 410);
  expect(polygonPath(geometry, [1])).toBe('');
  expect(polygonPath(geometry, [1, 4])).toMatch(/^M[\d.]+ [\d.]+L[\d.]+ [\d.]+$/);
  const span = polygonPath(geometry, [1, 3, 6]);
  const corners = [...span.matchAll(/([\d.]+) ([\d.]+)/g)].map(([, x, y]) => ({ x: Number(x), y: Number(y) }));
  expect(span.endsWith('Z')).toBe(true);
  // The corners themselves may count as inside or outside.
  const inside = findSeparatedServers([...corners, corners[0] as Point], geometry.places) ?? [];
  expect(inside.filter((id) => ![1, 3, 6].includes(id))).toEqual([]);
});

test('a point near a server is at it', () => {
  const { x, y } = at(3);
  expect(serverAt(five, { x: x + 10, y: y - 10 })).toBe(3);
  expect(serverAt(five, { x: 300, y: 225 })).toBeNull();
});

test('a partition of five servers is not named among the labels above the upper ones', () => {
  for (const [width, height] of SIZES)
    for (const groups of arcsOf(5)) {
      const geometry = stage(groups, width, height);
      if (geometry.label)
        expect(geometry.label.y, JSON.stringify(groups)).toBeGreaterThan(
          serverPosition(geometry, 2).y - geometry.radius,
        );
    }
});
