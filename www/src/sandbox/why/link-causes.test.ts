// Why a link is as it is: what was done to it last, or what has stopped it; and what became of the last messages over it.

import { afterEach, beforeEach, expect, test } from 'vitest';
import type { Action } from '../../analysis/index.js';
import { Cluster } from '../../engine.js';
import { actionBehind, lastMessages } from './link-causes.js';

let cluster: Cluster;
beforeEach(async () => {
  cluster = await Cluster.create({ servers: 4, seed: 1 });
  cluster.runUntil({ type: 'leader' });
  cluster.advance(100);
});
afterEach(() => cluster.dispose());

const link = (a: number, b: number) => ({ kind: 'link', a, b }) as const;

/** The chain of causes of a link, in English. */
function why(a: number, b: number): string[] {
  const event = actionBehind(cluster, link(a, b), cluster.markers());
  return event === null ? [] : cluster.explain(event).map(({ text }) => text);
}

test('a link that nothing was done to has no action behind it, whatever was done elsewhere', () => {
  cluster.cut(1, 3);
  cluster.partition([[1, 2], [3], [4]]);
  cluster.crash(2);
  cluster.heal();
  expect(why(1, 2)).toEqual([]);
  expect(why(1, 3)).toEqual(['heal all links']);
});

test.each<[Action, string]>([
  [{ type: 'cut', a: 2, b: 1 }, 'cut the link between S2 and S1'],
  [{ type: 'cut', a: 2, b: 1, oneWay: true }, 'cut the link from S2 to S1'],
  [{ type: 'partition', groups: [[1], [2, 3, 4]] }, 'partition: S1 | S2 S3 S4 (earlier cuts remain)'],
  // A server that is in no group is isolated.
  [{ type: 'partition', groups: [[3, 4]] }, 'partition: S3 S4 (earlier cuts remain)'],
  [{ type: 'holdLink', a: 1, b: 2 }, 'hold all messages between S1 and S2'],
  [{ type: 'setLatency', a: 1, b: 2, minMs: 5, maxMs: 9 }, 'set the latency between S1 and S2 to 5 ms – 9 ms'],
  [{ type: 'setLoss', permille: 30 }, 'drop 3% of the messages on all links'],
  [{ type: 'setDuplication', a: 1, b: 2, permille: 30 }, 'duplicate 3% of the messages between S1 and S2'],
])('%j is what a link is explained by', (action, text) => {
  cluster.act(action);
  cluster.advance(50);
  expect(why(1, 2).at(-1)).toBe(text);
});

test('a cut link is explained by the cut, despite later actions; a reconnected one by the last action', () => {
  cluster.cut(1, 2, { oneWay: true });
  cluster.act({ type: 'setLoss', a: 1, b: 2, permille: 300 });
  cluster.reconnect(2, 1, { oneWay: true });
  expect(why(1, 2)).toEqual(['cut the link from S1 to S2']);
  cluster.reconnect(1, 2);
  expect(why(1, 2)).toEqual(['reconnect the link between S1 and S2']);
});

test('a flapping link leads from its last change to the action that made it flap', () => {
  cluster.act({ type: 'flap', a: 1, b: 2, upMs: 20, downMs: 30 });
  expect(why(1, 2)).toHaveLength(1);
  cluster.advance(25);
  expect(why(1, 2).map((text) => text.replace(/S1 to S2|S2 to S1/, '…'))).toEqual([
    'make the link between S1 and S2 flap: up for 20 ms, down for 30 ms',
    'the link from … goes down',
  ]);
});

test('back in time a link is explained by what had been done to it by then', () => {
  const { step } = cluster.frame().header;
  cluster.cut(1, 2);
  const cut = cluster.frame().header.step;
  cluster.advance(20);
  cluster.heal();
  cluster.seek(cut);
  expect(why(1, 2)).toEqual(['cut the link between S1 and S2']);
  cluster.seek(step);
  expect(why(1, 2)).toEqual([]);
});

test('recent messages over a link are listed with their latest event, newest first', () => {
  const leader = cluster.frame().servers.find(({ role }) => role === 3)?.id ?? 0;
  const other = (leader % 4) + 1;
  cluster.cut(leader, other);
  cluster.advance(200);
  const told = lastMessages(cluster, link(leader, other));
  expect(told.length).toBe(4);
  expect(new Set(told.map(({ message }) => message)).size).toBe(4);
  expect(told.map(({ id }) => id)).toEqual(told.map(({ id }) => id).sort((a, b) => b - a));
  const lost = told.find(({ kind }) => kind === 'lost');
  expect(lost?.text).toMatch(new RegExp(`S${leader}→S${other} .* does not arrive: the link is cut$`));
  const all = cluster.events({ limit: 100_000 });
  for (const event of told) expect(all.findLast(({ message }) => message === event.message)?.id).toBe(event.id);
});
