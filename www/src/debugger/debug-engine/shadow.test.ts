// @module-tag basic

import { expect, test, vi } from 'vitest';
import { Random } from '../../../../course/challenges/exercises/random.js';
import { Cluster, RaftError } from '../../engine.js';
import { Breakpoints } from '../../store/breakpoints/breakpoints.js';
import { Shadow } from './shadow.js';

/** Repeats each step of the cluster, and collects the hashes of both engines. */
async function follow(cluster: Cluster) {
  const shadow = await Shadow.create();
  const breakpoints = new Breakpoints();
  const hashes = { debug: [] as string[], release: [] as string[] };
  breakpoints.onRunOpened(cluster);
  breakpoints.repeatSteps((run, action) => {
    hashes.release.push(`${run.stateHash()} ${run.traceHash()}`);
    shadow.repeat(run, action, () => {});
    hashes.debug.push(shadow.hashes());
    return false;
  });
  return { breakpoints, hashes };
}

test('steps, seeks and actions, also in the past, need no second replay of the run', async () => {
  using cluster = await Cluster.create({ servers: 3, seed: 4 });
  const save = vi.spyOn(cluster, 'save');
  const { breakpoints, hashes } = await follow(cluster);
  breakpoints.advance(cluster, 333.333, 100);
  cluster.client('a').put('x', '1');
  cluster.deliverAll();
  cluster.advance(500);
  breakpoints.step(cluster);
  cluster.seek(5);
  cluster.crash(1);
  breakpoints.step(cluster);
  expect(hashes.debug).toEqual(hashes.release);
  expect(save).toHaveBeenCalledOnce();
});

test.for([1, 2])(
  'both engines agree after random actions and branches, with seed %i',
  { tags: 'full' },
  async (seed) => {
    using cluster = await Cluster.create({ servers: 3, spares: 1, seed });
    const { breakpoints, hashes } = await follow(cluster);
    const random = new Random(seed);
    const below = (limit: number) => random.between(0, limit - 1);
    const moves = [
      () => breakpoints.step(cluster),
      () => breakpoints.advance(cluster, cluster.frame().header.timeMs + below(900) / 7, 5),
      () => cluster.advance(below(500)),
      () => cluster.client('a').put('x', String(below(9))),
      () => cluster.crash(1 + below(3)),
      () => cluster.restart(1 + below(3)),
      () => cluster.timeout(1 + below(3)),
      () => cluster.snapshot(1 + below(3)),
      () => cluster.changeMembership({ addLearner: 4 }),
      () => cluster.deliverAll({ limit: 3 }),
      () => cluster.stepBack(below(20)),
      () => cluster.switchBranch(below(cluster.branches().length)),
    ];
    for (let move = 0; move < 200; move++) {
      try {
        moves[below(moves.length)]?.();
      } catch (error) {
        if (!(error instanceof RaftError) || !['refused', 'serverCrashed', 'serverRunning'].includes(error.code))
          throw error;
      }
    }
    expect(cluster.branches().length).toBeGreaterThan(4);
    expect(hashes.debug.length).toBeGreaterThan(100);
    expect(hashes.debug).toEqual(hashes.release);
  },
);
