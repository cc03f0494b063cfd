import { expect, test } from 'vitest';
import { Cluster } from '../../engine.js';
import { countMembers } from './cluster-size.js';

test('a server counts as removed once a majority stores its removal, and a spare never does', async () => {
  using run = await Cluster.create({ servers: 5, spares: 2, seed: 1 });
  expect(countMembers(run)).toMatchObject({ leaving: 0, removed: 0 });
  run.timeout(1);
  run.advance(200);
  run.changeMembership({ remove: 3 });
  expect(countMembers(run)).toMatchObject({ leaving: 1, removed: 0 });
  run.advance(200);
  expect(countMembers(run)).toMatchObject({ leaving: 0, removed: 1 });
});

test('the servers that a forced recovery left out are still counted', async () => {
  using run = await Cluster.create({ servers: 5, spares: 2, seed: 1 });
  run.advance(500);
  run.force([1]);
  expect(countMembers(run)).toEqual({ members: 5, leaving: 0, removed: 0 });
});
