import { expect, test } from 'vitest';
import type { Flight, Traffic } from '../facts/traffic.js';
import { routeTraffic } from './routes.js';

/** Three rows at y = 100, 200 and 300. Rails end at x = 50, and the outermost runs at x = 10. */
const route = (traffic: Partial<Traffic>, sides = [[1, 2, 3]]) =>
  routeTraffic(
    { flights: [], losses: [], votes: [], hubs: [1], cuts: [], highlightedLinks: [], isAtRest: true, ...traffic },
    { right: 50, px: 49, rows: { sides, pitch: 90, wallPx: 10, lanesPx: () => 0, yOf: (id) => 100 * id } },
  );

const flight = (from: number, to: number, rest: Partial<Flight> = {}, name = 'AppendEntries'): Flight => ({
  id: 1,
  from,
  to,
  hub: 1,
  progress: null,
  isOnCutLink: false,
  isToCrashed: false,
  cargo: null,
  look: { name, colour: 'leader', sign: 'entries', isHighlighted: false },
  ...rest,
});

const rounded = (point: number[]) => point.map(Math.round).join(' ');

test.for<[string, Partial<Traffic>, string[]]>([
  ['a request rests at its receiver', { flights: [flight(1, 3)] }, ['37 300']],
  ['a reply rests at its sender', { flights: [flight(3, 1)] }, ['37 300']],
  ['a message leaves its sender', { flights: [flight(1, 3, { progress: 0 })] }, ['47 100']],
  ['halfway, it passes its place of rest', { flights: [flight(1, 3, { progress: 0.5 })] }, ['37 300']],
  ['it reaches its receiver', { flights: [flight(1, 3, { progress: 1 })] }, ['47 300']],
  ['one resting packet stands for its kind', { flights: [flight(1, 2), flight(1, 2, { id: 2 })] }, ['37 200']],
  ['two kinds queue up', { flights: [flight(1, 2), flight(2, 1, { id: 2 }, 'reply')] }, ['37 200', '24 200']],
  ['packets keep clear of a link', { flights: [flight(1, 2)], highlightedLinks: [{ from: 2, to: 3 }] }, ['29 200']],
])('%s', ([, traffic, places]) => {
  expect(route(traffic).packets.map(({ x, y }) => rounded([x, y]))).toEqual(places);
});

test.for<[string, number[][], number[]]>([
  ['two hubs have rails at different depths', [[1, 2, 3]], [10, 30]],
  ['hubs on different sides both have the outer rail', [[1, 2], [3]], [10, 10]],
])('%s', ([, sides, xs]) => {
  const { flights } = route({ hubs: [1, 3], flights: [flight(1, 2), flight(3, 2, { hub: 3 })] }, sides);
  expect(flights.map(({ rail }) => Math.round(rail.at(60)[0]))).toEqual(xs);
});

test.for<[string, number[][], string]>([
  ['a loss is marked at the peer', [[1, 2, 3]], '37 300'],
  ['a loss in a partition is marked at the wall', [[1, 2], [3]], '10 250'],
])('%s', ([, sides, place]) => {
  const { losses } = route({ losses: [{ from: 1, to: 3, hub: 1 }] }, sides);
  expect(losses.map(({ cross }) => rounded(cross))).toEqual([place]);
});

test('a counted vote is not drawn across a wall', () => {
  const votes = [2, 3].map((from) => ({ from, to: 1, hub: 1, isPreVote: false }));
  expect(route({ votes }, [[1, 2], [3]]).votes).toHaveLength(1);
});
