// @module-tag basic

import { expect, test } from 'vitest';
import { type Action, Cluster } from '../../engine.js';
import { partitionOf } from '../offer.js';
import { findPreviousChange, nextChange } from './changes.js';

const paper = (seed: number) => Cluster.create({ servers: 5, seed, rules: { preVote: false, checkQuorum: false } });

/** What `read` returns at each change, until the cluster is idle. */
function atChanges<T>(cluster: Cluster, read: () => T): T[] {
  const seen: T[] = [];
  while (seen.length < 100 && nextChange(cluster) === 'changed') seen.push(read());
  return seen;
}

test('a write is stored everywhere, committed, and committed everywhere', async () => {
  using cluster = await paper(1);
  cluster.advance(600);
  cluster.client('A').put('x', '1');
  const count = (field: 'lastIndex' | 'commitIndex') => cluster.frame().servers.filter((s) => s[field] === 2).length;
  expect(atChanges(cluster, () => `${count('lastIndex')} ${count('commitIndex')}`)).toEqual(['5 0', '5 1', '5 5']);
});

test.for([
  { type: 'wipe', server: 1 },
  { type: 'force', servers: [1] },
] satisfies Action[])('$type is a change, also at a server that has crashed', async (action) => {
  using cluster = await paper(1);
  cluster.advance(600);
  cluster.crash(1);
  cluster.act(action);
  const { step } = cluster.frame().header;
  cluster.step();
  expect(findPreviousChange(cluster)).toBe(step);
});

test('the answer to a read is a change', async () => {
  using cluster = await paper(1);
  cluster.advance(600);
  cluster.client('A').get('x');
  expect(atChanges(cluster, () => cluster.history()[0]?.outcome)).toEqual(['ok']);
});

test('an idle cluster is searched for two election timeouts, and a dead one not at all', async () => {
  using cluster = await paper(1);
  cluster.advance(600);
  expect(nextChange(cluster)).toBe('gaveUp');
  expect(cluster.frame().header.timeMs).toBeGreaterThanOrEqual(1_200);
  expect(cluster.frame().header.timeMs).toBeLessThan(1_300);
  for (const id of [1, 2, 3, 4, 5]) cluster.crash(id);
  expect(nextChange(cluster)).toBe('stopped');
});

test.each([1, 2, 3, 4])('with seed %i, going back and replaying stop at the same steps', async (seed) => {
  using cluster = await (seed % 2 ? paper(seed) : Cluster.create({ servers: 5, seed }));
  // This is the current step only if the search has not looked ahead.
  const head = () => cluster.frame().header.headStep;
  const stops = atChanges(cluster, head);
  cluster.act(partitionOf(cluster));
  stops.push(head());
  for (let i = 0; i < 12 && nextChange(cluster) === 'changed'; i++) stops.push(head());
  cluster.heal();
  stops.push(head(), ...atChanges(cluster, head));
  expect(stops.length).toBeGreaterThan(12);
  for (const step of [...stops.toReversed(), 0, 0]) {
    expect(findPreviousChange(cluster)).toBe(step);
    cluster.seek(step);
  }
  expect(atChanges(cluster, () => cluster.frame().header.step)).toEqual(stops);
});
