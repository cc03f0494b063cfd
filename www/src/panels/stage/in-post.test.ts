// The ring of a figure in a post.

import { expect, test } from 'vitest';
import { measure } from '../../ui/graphics/text.js';
import { blend, type Geometry, layOut, layOutInPost, rescaled, serverPosition } from './geometry/geometry.js';
import { firstWall } from './geometry/walls.js';
import { termSpots } from './labels/spots.js';
import { clientNames } from './marks/client-mark.js';
import { TableHold, type TableMoment } from './voters/hold.js';

const planOf = (ids: number[], height: number, below = 0) => ({
  width: 320,
  height,
  below,
  groups: [ids],
  hasFooter: false,
});

test.each([
  [[1, 2], 300],
  [[1, 2, 3], 760],
])('the servers %j in %i px stay where they are, because the voter table fits below them', (ids, height) => {
  expect(layOutInPost(planOf(ids, height, 68))).toEqual(layOutInPost(planOf(ids, height)));
});

test('servers make way for a table that would cover them, and the top one stays', () => {
  const [whole, cramped] = [0, 68].map((below) => layOutInPost(planOf([1, 2, 3, 4, 5], 318, below)).places);
  expect(cramped?.get(1)).toEqual(whole?.get(1));
  expect(whole?.get(3)?.y).toBeGreaterThan(318 - 68);
  expect(cramped?.get(3)?.y).toBeLessThan(318 - 68 - 40);
});

test('walls separate any two or three sides, and servers change seats only if the sides alternate', () => {
  const ids = [1, 2, 3, 4, 5];
  for (let code = 0; code < 3 ** 4; code++) {
    const sideOf = (id: number) => Math.floor(code / 3 ** (id - 1)) % 3;
    const groups = [0, 1, 2].map((side) => ids.filter((id) => sideOf(id) === side)).filter(({ length }) => length > 0);
    const plan = { ...planOf(ids, 250), groups };
    const [seated, byId] = [layOutInPost(plan), layOut(plan)];
    if (byId.walls.length > 0) expect(seated.places).toEqual(byId.places);
    for (const a of ids) {
      const walled = ids.filter(
        (b) => firstWall(seated.walls, serverPosition(seated, a), serverPosition(seated, b)) < 1,
      );
      expect(walled, groups.join(' | ')).toEqual(ids.filter((b) => sideOf(b) !== sideOf(a)));
    }
  }
});

test('servers glide from where they are, also if the ring is scaled down for a new one', () => {
  const [from, to] = [layOut(planOf([1, 2, 3], 220)), layOut(planOf([1, 2, 3, 4], 220))];
  expect(to.scale).toBeLessThan(from.scale);
  const onScreen = ({ places, scale }: Geometry) =>
    [1, 2, 3].map((id) => [places.get(id)?.x, places.get(id)?.y].map((at = 0) => Math.round(at * scale)));
  expect(onScreen(blend(rescaled(from, to), to, 0))).toEqual(onScreen(from));
});

test.each<[string, Partial<TableMoment>, boolean]>([
  ['later under the same caption', { step: 20 }, true],
  ['at the next caption', { step: 20, caption: 2 }, false],
  ['at the end', { step: 20, hasEnded: true }, false],
  ['after rewinding', { step: 5 }, false],
])('whether the room of a table that has gone stays free %s', (_, later, expected) => {
  const hold = new TableHold();
  const moment = { isShown: false, step: 10, caption: 1, hasEnded: false };
  expect(hold.needsRoom(moment)).toBe(false);
  expect(hold.needsRoom({ ...moment, isShown: true })).toBe(true);
  expect(hold.needsRoom({ ...moment, ...later })).toBe(expected);
});

test('only the top server spells out its term, whatever its id, and it can fall back to the short form', () => {
  const geometry = layOut(planOf([2, 3, 4], 220));
  const texts = (id: number) =>
    new Set([...termSpots(id, 'T1', 'term 1', { geometry, measure })].map(([box]) => box.lines?.[0]));
  expect([...texts(2)]).toEqual(['term 1', 'T1']);
  expect([...texts(3)]).toEqual(['T1']);
});

test('a client says that it is one, unless its name does', () => {
  expect(clientNames('alice', 'client')).toEqual([['client', 'alice'], ['alice']]);
  expect(clientNames('Client1', 'client')).toEqual([['Client1']]);
});
