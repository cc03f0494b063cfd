// The ring of a figure in a post.

import { expect, test } from 'vitest';
import { blend, type Geometry, layOut, layOutInPost, rescaled, serverPosition } from './geometry/geometry.js';
import { firstWall } from './geometry/walls.js';
import { cardName } from './marks/client-mark.js';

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
    const [seated, byId] = [layOutInPost(plan), layOut({ ...plan, keepsFont: true })];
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

test('a client says that it is one, unless its name does', () => {
  expect(['alice', 'Client1'].map((name) => cardName(name, 'client'))).toEqual(['client alice', 'Client1']);
});
