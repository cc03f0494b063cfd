// A ring that is short of room still does not mislead. A figure paints the same scene as its poster.

import { describe, expect, test } from 'vitest';
import { record } from '../../../../testing/recordings.js';
import { shownValues } from '../../../../testing/shown-values.js';
import { minimumSize, serverPosition } from '../../../views/ring/geometry/geometry.js';
import { distance, firstWall } from '../../../views/ring/geometry/walls.js';
import { type Box, distanceTo, overlap } from '../../../views/ring/labels/placement.js';
import { countKey } from '../../../views/ring/messages/flights.js';
import { NOTE } from '../../../views/ring/states.js';
import { stillAt } from '../../picture/picture.js';
import type { PosterMoment } from '../view.js';
import { ringScene } from './ring.js';

/** `; ` separates the lines of the story. */
async function ringOf(story: string, width: number, isPicture = false, language: 'en' | 'zh' = 'en') {
  const recorded = await record(`${story}; > Look.`.replaceAll('; ', '\n'));
  const scene = stillAt(recorded, 1, language).still.scenes[0] as PosterMoment;
  const { height } = minimumSize(scene.run.frame().header.servers);
  const { ring, table } = ringScene(scene, width, isPicture ? undefined : height);
  const { geometry } = ring.context;
  const linesOf = (key: string) => ring.placement.get(key)?.spot.flatMap(({ lines = [] }) => lines) ?? [];
  function card(client: string, server: number) {
    const box = ring.placement.get(`client ${client} ${server}`)?.spot[0] as Box;
    const [heading, ...request] = box.lines ?? [];
    const [nearest] = [...geometry.places]
      .sort(([, a], [, b]) => distanceTo(box, a) - distanceTo(box, b))
      .map(([id]) => id);
    const isBeyondWall = firstWall(geometry.walls, box, serverPosition(geometry, server)) < 1;
    return { box, heading, request: request.join(' '), nearest, isBeyondWall };
  }
  const values = ring.servers.map(({ server: { id } }) => shownValues(id, linesOf(`state ${id}`), linesOf(NOTE)));
  return { ring, table, card, values };
}

const SPLIT = 'elect S1; write balance = 100; partition S1 S2; elect S3';
const TWO_WRITES = `${SPLIT}; write balance = 101 to S1 as B; write balance = 102 to S3`;

// These are the rings of figures that are 680, 360 and 336 px wide.
describe.for([319, 338, 314])('in a ring of %i px', (width) => {
  test.for(['figure', 'picture'])('each card of a %s stands at its leader, with its request', async (kind) => {
    const { card } = await ringOf(TWO_WRITES, width, kind === 'picture');
    expect(card('A', 3)).toMatchObject({ request: 'put balance = 102 → OK', nearest: 3, isBeyondWall: false });
    expect(card('B', 1)).toMatchObject({ request: 'put balance = 101 → unknown', nearest: 1, isBeyondWall: false });
  });

  test.for(['figure', 'picture'])('no message covers a card of a %s, or loses its count to it', async (kind) => {
    const story = 'elect S1; partition S1 S2; elect S3; write balance = 70 nowait; wait for AppendEntries';
    const { ring, card } = await ringOf(story, width, kind === 'picture');
    const { box, heading, request, nearest } = card('A', 3);
    expect(request).toBe('put balance = 70 → waiting');
    if (nearest !== 3) expect(heading).toBe('client A at S3');
    expect(ring.flights.filter((flight) => overlap(box, flight))).toEqual([]);
    const counted = ring.flights.filter((flight) => ring.placement.get(countKey(flight)));
    expect(counted.map(({ message }) => message.to)).toEqual(expect.arrayContaining([4, 5]));
  });

  test('a stale read stands at the old leader, and the write that it missed at the new one', async () => {
    const { card } = await ringOf(
      `rule read-index off; ${SPLIT}; write balance = 102 to S3; read balance from S1 as B`,
      width,
    );
    expect(card('A', 3)).toMatchObject({ request: 'put balance = 102 → OK', nearest: 3 });
    expect(card('B', 1)).toMatchObject({ request: 'get balance → 100 (stale)', nearest: 1 });
  });

  test.for([
    [3, 2, 'S2', 3],
    [5, 2, 'S2 S3', 5],
    [5, 4, 'S3 S4', 1],
    [5, 5, 'S5 S1', 2],
    [7, 1, 'S1 S2 S3', 4],
    [9, 1, 'S1 S2 S3 S4', 6],
  ] as const)(
    'of %i servers with the old leader S%i, cards keep their sides, and values stay whole',
    async ([count, old, side, next]) => {
      const split = `servers ${count}; elect S${old}; write owner = alice; wait 200ms; partition ${side}; elect S${next}`;
      const { card, values } = await ringOf(
        `${split}; write owner = bob to S${old} as B; write owner = carol to S${next}`,
        width,
      );
      for (const [client, server, value] of [
        ['A', next, 'carol'],
        ['B', old, 'bob'],
      ] as const) {
        const { heading, request, nearest, isBeyondWall } = card(client, server);
        expect(request).toContain(`put owner = ${value}`);
        expect(isBeyondWall).toBe(false);
        if (nearest !== server) expect(heading).toBe(`client ${client} at S${server}`);
      }
      expect([values[old - 1], values[next - 1]]).toEqual([['owner = alice'], ['owner = carol']]);
    },
  );

  const diverged = (key: string, before: string, after: string) =>
    ringOf(
      `elect S1; write ${key} = ${before}; wait 200ms; partition S1 S2; elect S3; write ${key} = ${after}; wait 200ms`,
      width,
    );

  test('the values on both sides of a partition are whole', async () => {
    const { values } = await diverged('leader', 'node-1', 'node-3');
    expect(values).toEqual([1, 1, 3, 3, 3].map((id) => [`leader = node-${id}`]));
  });

  test('a number is whole beside a second key', async () => {
    const story =
      'elect S1; write balance = 1000000; wait 200ms; isolate S3; write balance = 1000500; write x = 1; wait 200ms; read balance';
    const [fresh, behind] = [['balance = 1000500', 'x = 1'], ['balance = 1000000']];
    expect((await ringOf(story, width)).values).toEqual([fresh, fresh, behind, fresh, fresh]);
  });

  test('values of 200 characters that differ in the middle are marked as cut, and look different', async () => {
    const long = (middle: string) => `${'v'.repeat(100)}${middle}${'v'.repeat(99)}`;
    const { values, card } = await diverged('k', long('a'), long('b'));
    expect([values[0], values[2]]).toEqual([['k = vvv…avv…vvv'], ['k = vvv…bvv…vvv']]);
    expect(card('A', 3).request).toBe('put k = vvv…bvv…vvv → OK');
  });

  test.for([
    [
      'servers 3; elect S1; change S3 S4 S5 nowait; wait for replication',
      width < 338 ? /reachable/ : /3 of 3 reachable/,
    ],
    ['servers 6; elect S1; highlight configuration', /reachable.*S6.*6\/6/],
  ] as const)('the voter table of "%s" says what it counts', async ([story, words]) => {
    const { table } = await ringOf(story, width);
    expect(table?.drawn.marks.flatMap((mark) => ('text' in mark ? mark.text : [])).join()).toMatch(words);
  });

  test('the trail of a message leads back to its sender', async () => {
    const { ring } = await ringOf(
      'servers A B C; elect A; write replicas = 3; change C D E nowait; wait for replication',
      width,
    );
    const { geometry } = ring.context;
    expect(ring.flights).toHaveLength(4);
    for (const flight of ring.flights) {
      expect(distance(flight.tail, serverPosition(geometry, flight.message.from))).toBeLessThan(geometry.radius + 2);
      expect(distance(flight.tail, flight)).toBeGreaterThan(2 * geometry.message);
    }
  });
});

test('among three cards, a server leaves out its key before its value', async () => {
  const split = 'elect S1; write seat:14C = free; wait 200ms; partition S1 S2; elect S4';
  const { values } = await ringOf(
    `${split}; write seat:14C = alice to S1 as alice; write seat:14C = bob to S4 as bob`,
    319,
  );
  expect(values.map(([text]) => text?.split(' = ')[1])).toEqual(['free', 'free', 'bob', 'bob', 'bob']);
});

test('in a crowded split brain, the old leader keeps its value, and its neighbour’s does not reach it', async () => {
  const start = 'servers 北京 上海 广州 深圳 成都; elect 北京; write 库存 = 100; write 订单状态 = 待支付; wait 200ms';
  const split = 'partition 北京 广州; write 订单状态 = 已支付 as 小明; elect 上海; write 订单状态 = 已取消 as 小红';
  const { values } = await ringOf(`${start}; ${split}; highlight quorums`, 319, false, 'zh');
  expect([values[0], values[4]]).toEqual([['… = 待支付'], ['… = 已取消']]);
});
