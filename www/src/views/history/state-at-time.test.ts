// The state machines at any time, read without moving the run.

import { afterEach, beforeEach, expect, test } from 'vitest';
import { openCluster } from '../../../testing/open-cluster.js';
import type { OperationView } from '../../analysis/index.js';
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

test('a lagging server has an older value; a crashed server or a spare has none', async () => {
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

/** A cluster that S1 leads, and whose members all hold x = 1. */
async function openWritten(servers: number, spares = 0): Promise<Cluster> {
  const run = await openCluster({ servers, spares, seed: 1, preset: 'paper' });
  run.timeout(1);
  run.advance(100);
  run.client('a').put('x', '1');
  run.advance(200);
  return run;
}

function readLocally(run: Cluster, server: number): OperationView {
  run.act({ type: 'clientRead', client: 'b', key: 'x', mode: 'local', server });
  return run.history().at(-1) as OperationView;
}

test('the servers of both clusters have their values after a forced recovery', async () => {
  using run = await openWritten(5);
  run.partition([[1, 2, 3, 4], [5]]);
  run.act({ type: 'force', servers: [5] });
  run.restart(5);
  run.advance(500);
  run.client('a').put('x', '2', { server: 5 });
  run.client('c').put('x', '3', { server: 1 });
  run.advance(200);
  expect(holdingsOf(run).keys[0]?.held.map(({ value, servers }) => `${value}: ${servers}`)).toEqual(
    expect.arrayContaining(['3: 1,2,3,4', '2: 5']),
  );
});

test('a leader that was cut off and removed still has its value', async () => {
  using run = await openWritten(3);
  run.partition([[1], [2, 3]]);
  run.timeout(2);
  run.advance(200);
  run.act({ type: 'changeMembership', remove: 1, server: 2 });
  run.client('a').put('x', '2', { server: 2 });
  run.advance(300);
  expect(holdingsOf(run).keys[0]?.held).toEqual([
    { value: '2', servers: [2, 3] },
    { value: '1', servers: [1] },
  ]);
});

test.for([
  { who: 'a spare', server: 4, servers: [1, 2, 3, 4] },
  { who: 'a member', server: 2, servers: [1, 2, 3] },
])('$who that answered a read is included, although it crashed at the same time', async ({ server, servers }) => {
  using run = await openWritten(3, 1);
  const read = readLocally(run, server);
  run.crash(server);
  expect(state.at(run, read.calledMs, read)?.servers).toEqual(servers);
});
