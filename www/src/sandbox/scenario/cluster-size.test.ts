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
