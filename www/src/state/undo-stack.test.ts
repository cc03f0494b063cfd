// What a reader did is taken back and done again, and nothing is lost by it.

import { expect, test } from 'vitest';
import { Cluster } from '../engine.js';
import { Trail } from './undo-stack.js';

test('a deed is taken back and done again, as often as there were deeds', async () => {
  const run = await Cluster.create({ servers: 3, seed: 4 });
  const trail = new Trail();
  const down = () => run.frame().servers.filter(({ status }) => status === 1).length;
  run.advance(300);
  trail.act(run, () => run.crash(1));
  run.advance(100);
  trail.act(run, () => run.crash(2));
  run.advance(100);
  const end = run.stateHash();
  expect(down()).toBe(2);
  expect([trail.undo(run), down()]).toEqual([true, 1]);
  expect([trail.undo(run), down()]).toEqual([true, 0]);
  expect(trail.undo(run)).toBe(false);
  expect([trail.redo(run), trail.redo(run), trail.redo(run)]).toEqual([true, true, false]);
  expect(run.stateHash()).toBe(end);
});

test('a deed that has happened again since can be taken back again', async () => {
  const run = await Cluster.create({ servers: 3, seed: 4 });
  const trail = new Trail();
  const down = () => run.frame().servers.filter(({ status }) => status === 1).length;
  run.advance(300);
  trail.act(run, () => run.crash(1));
  trail.undo(run);
  run.advance(100);
  expect(down()).toBe(1);
  expect([trail.undo(run), down()]).toEqual([true, 0]);
  expect([trail.redo(run), down()]).toEqual([true, 1]);
});

test('whoever does something else after taking a deed back cannot do it again, and finds it in its branch', async () => {
  const run = await Cluster.create({ servers: 3, seed: 4 });
  const trail = new Trail();
  run.advance(300);
  trail.act(run, () => run.crash(1));
  const kept = run.stateHash();
  trail.undo(run);
  trail.act(run, () => run.crash(2));
  expect(trail.redo(run)).toBe(false);
  expect(run.branches()).toHaveLength(2);
  run.switchBranch(0);
  expect(run.stateHash()).toBe(kept);
});

test('what is refused is no deed', async () => {
  const run = await Cluster.create({ servers: 3, seed: 4 });
  const trail = new Trail();
  expect(() => trail.act(run, () => run.crash(9))).toThrow();
  expect(trail.undo(run)).toBe(false);
});
