import { expect, test } from 'vitest';
import { layOut, serverPosition } from '../geometry/geometry.js';
import { type Box, IMPORTANCE, type Label, type Placement, placeLabels, type Spot } from './placement.js';

const geometry = layOut({ width: 600, height: 400, groups: [[1]], hasFooter: false });
const box = (x: number, y = 20): Box => ({ x, y, width: 40, height: 14 });
const label = (key: string, importance: number, ...xs: number[]): Label => ({
  key,
  importance,
  spots: () => xs.map((x): Spot => [box(x)]),
});
const xsOf = (placement: Placement) =>
  Object.fromEntries([...placement].map(([key, choice]) => [key, choice?.spot[0].x]));
const placed = (...labels: Label[]) => xsOf(placeLabels(labels, geometry, []));
const { extra, detail, highlighted } = IMPORTANCE;

test('where two labels collide, the important one stays, and the other moves or is left out', () => {
  expect(placed(label('a', detail, 50, 150), label('b', highlighted, 60))).toEqual({ a: 150, b: 60 });
  expect(placed(label('a', detail, 50), label('b', highlighted, 60))).toEqual({ a: undefined, b: 60 });
  expect(placed(label('a', detail, 50), label('b', detail, 60))).toEqual({ a: 50, b: undefined });
});

test('a label takes a free spot before another label’s, and then that of the least important', () => {
  expect(placed(label('a', extra, 50), label('b', highlighted, 60, 150))).toEqual({ a: 50, b: 150 });
  const all = placed(label('a', detail, 50), label('b', extra, 150), label('c', highlighted, 50, 150));
  expect(all).toEqual({ a: 50, b: undefined, c: 150 });
});

test('no label leaves the stage or covers a server or a button', () => {
  const { x, y } = serverPosition(geometry, 1);
  const spots = () => [box(5), box(x + 30, y), box(100), box(200)].map((one): Spot => [one]);
  expect(xsOf(placeLabels([{ key: 'a', importance: highlighted, spots }], geometry, [box(110)]))).toEqual({ a: 200 });
});

test('during playback a label keeps its spot, and a moving one that was left out stays out', () => {
  const a = label('a', detail, 50, 150);
  const b = { ...label('b', extra, 50), staysOut: true };
  const before = placeLabels([label('c', highlighted, 50), a, b], geometry, []);
  expect(xsOf(placeLabels([a, b], geometry, [], before))).toEqual({ a: 150, b: undefined });
  expect(placed(a)).toEqual({ a: 50 });
});
