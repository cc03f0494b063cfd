import { expect, test, vi } from 'vitest';
import { Cluster } from '../../../engine.js';
import { spinesOf, Terms } from './spines.js';

test('a short fold has a spine for each entry', () => {
  expect(spinesOf({ first: 4, count: 3, isFold: true, px: 60 }, [])).toEqual(
    [4, 5, 6].map((first) => ({ first, count: 1 })),
  );
});

test('a term of one entry among hundreds has a spine, and is found again with a few reads', async () => {
  const cluster = await Cluster.create({ servers: 1, seed: 1 });
  for (const writes of [200, 0, 100]) {
    cluster.runUntil({ type: 'leader' });
    for (let i = 0; i < writes; i++) cluster.propose(1, `x=${i}`);
    cluster.advance(100);
    cluster.crash(1);
    cluster.restart(1);
  }
  const terms = new Terms(cluster);
  const starts = terms.within(1, 1, 303, 10);
  expect(starts).toEqual([
    { term: 3, first: 203 },
    { term: 2, first: 202 },
    { term: 1, first: 1 },
  ]);
  const spines = spinesOf(
    { first: 1, count: 303, isFold: true, px: 40 },
    starts.map(({ first }) => first),
  );
  expect(spines).toContainEqual({ first: 202, count: 1 });
  const log = vi.spyOn(cluster, 'log');
  expect(terms.within(1, 1, 303, 10)).toEqual(starts);
  expect(log.mock.calls.length).toBeLessThanOrEqual(9);
});
