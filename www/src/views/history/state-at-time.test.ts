// The state machines at any time, read without moving the run.

import { afterEach, beforeEach, expect, test } from 'vitest';
import { Cluster } from '../../engine.js';
import { holdingsOf, StateAtTime } from './state-at-time.js';

let cluster: Cluster;
let state: StateAtTime;
beforeEach(async () => {
  state = new StateAtTime();
  cluster = await Cluster.create({ servers: 3, seed: 1, load: { clients: 3, thinkMs: 5, keys: 2 } });
  cluster.advance(1_500);
});
afterEach(() => {
  cluster.dispose();
});

function truth(timeMs: number) {
  const { step } = cluster.frame().header;
  cluster.seekTime(timeMs);
  const holdings = holdingsOf(cluster);
  cluster.seek(step);
  return holdings;
}

test('the state at any time, in any order, matches the engine, and the run does not move', () => {
  const { step } = cluster.frame().header;
  for (const timeMs of [1_400, 200, 900, 900.5, 0, 1_500]) {
    const told = state.at(cluster, timeMs);
    expect(cluster.frame().header.step).toBe(step);
    expect(told).toEqual(truth(timeMs));
  }
  expect(state.at(cluster, 1_400)?.keys.length).toBe(2);
});

test('the state is right after the run has advanced, and on another branch', () => {
  state.at(cluster, 1_000);
  cluster.advance(1_000);
  expect(state.at(cluster, 2_400)).toEqual(truth(2_400));
  cluster.seekTime(500);
  cluster.client('me').put('mine', 'yes');
  cluster.advance(500);
  const told = state.at(cluster, 900);
  expect(told).toEqual(truth(900));
  expect(told?.keys.map(({ key }) => key)).toContain('mine');
});

test('a future time has no state', () => {
  expect(state.at(cluster, 1_501)).toBe(null);
});

test('a lagging server has an older value; a crashed server or a non-member has none', async () => {
  const small = await Cluster.create({ servers: 3, spares: 1, seed: 1 });
  small.runUntil({ type: 'leader' });
  const leader = small.frame().servers.find(({ role }) => role === 3)?.id ?? 0;
  const [late = 0, down = 0] = [1, 2, 3].filter((id) => id !== leader);
  small.client('a').put('x', 'old');
  small.advance(300);
  small.partition([[leader, down], [late]]);
  small.client('a').put('x', 'new');
  small.advance(300);
  expect(holdingsOf(small).keys).toEqual([
    {
      key: 'x',
      held: [
        { value: 'new', servers: [leader, down].sort() },
        { value: 'old', servers: [late] },
      ],
    },
  ]);
  small.crash(down);
  expect(holdingsOf(small).servers).toEqual([leader, late].sort());
  small.crash(leader);
  small.crash(late);
  expect(holdingsOf(small)).toEqual({ servers: [], keys: [] });
  small.dispose();
});
