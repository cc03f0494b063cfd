// The history feed always agrees with the cluster.

import { readFileSync } from 'node:fs';
import { beforeAll, expect, test } from 'vitest';
import type { OperationView } from '../../analysis/index.js';
import { Cluster } from '../../engine.js';
import { HistoryFeed, operationOf } from './feed.js';
import { lay } from './lanes.js';

let wasm: WebAssembly.Module;
beforeAll(async () => {
  wasm = await WebAssembly.compile(readFileSync(new URL('../../generated/raft_wasm_bg.wasm', import.meta.url)));
});

const LOAD = { clients: 10, thinkMs: 1, operations: { get: 1, put: 1 } };
const all = (cluster: Cluster) => cluster.history({ limit: 100_000 });

test('a long history is read whole', async () => {
  const cluster = await Cluster.create({ servers: 3, seed: 1, load: LOAD }, { wasm });
  cluster.advance(8_000);
  expect(all(cluster).length).toBeGreaterThan(1_600);
  const feed = new HistoryFeed();
  expect(feed.read(cluster).operations).toEqual(all(cluster));
});

test('answers that come late are seen, also those of operations long ago', async () => {
  const cluster = await Cluster.create({ servers: 3, seed: 1, load: LOAD, clients: { timeoutMs: 100_000 } }, { wasm });
  cluster.advance(2_000);
  const leader = cluster.frame().servers.find(({ role }) => role === 3)?.id ?? 1;
  const others = [1, 2, 3].filter((id) => id !== leader);
  cluster.partition([[leader], others]);
  cluster.client('old').put('x', '1', { server: leader });
  const feed = new HistoryFeed();
  for (let i = 0; i < 40; i++) {
    cluster.advance(250);
    if (i === 30) cluster.heal();
    feed.read(cluster);
  }
  expect(feed.read(cluster).operations).toEqual(all(cluster));
});

test('going back keeps what comes later; acting there shows the history of the new branch', async () => {
  const cluster = await Cluster.create({ servers: 3, seed: 1, load: LOAD }, { wasm });
  cluster.advance(2_000);
  const whole = all(cluster);
  const feed = new HistoryFeed();
  cluster.seekTime(1_000);
  const { step } = cluster.frame().header;
  expect(feed.read(cluster).operations).toEqual(whole);
  expect(cluster.frame().header.step).toBe(step);
  cluster.crash(1);
  cluster.advance(100);
  const branch = feed.read(cluster).operations;
  expect(branch).toEqual(all(cluster));
  expect(branch.length).toBeLessThan(whole.length);
});

test('requests that were sent again are attempts of their operation', async () => {
  const cluster = await Cluster.create(
    { servers: 3, seed: 3, clients: { timeoutMs: 100, retries: 5, backoffMs: 20 } },
    { wasm },
  );
  cluster.runUntil({ type: 'leader' });
  cluster.client('a b').put('x', '1', { server: cluster.frame().servers.find(({ role }) => role !== 3)?.id ?? 1 });
  cluster.crash(cluster.frame().servers.find(({ role }) => role === 3)?.id ?? 1);
  cluster.advance(3_000);
  const { operations, cluster: facts } = new HistoryFeed().read(cluster);
  const kinds = cluster.events({ limit: 100_000 }).filter(({ kind }) => kind === 'resent');
  expect(kinds.length).toBeGreaterThan(0);
  const [, ...retries] = operationOf(operations[0] as OperationView, facts).attempts;
  expect(retries.map(({ from }) => from.timeMs)).toEqual(kinds.map(({ timeMs }) => timeMs));
});

test('a write of long ago that is sent once more gets its answer', async () => {
  const cluster = await Cluster.create({ servers: 3, seed: 1, load: LOAD, clients: { timeoutMs: 300 } }, { wasm });
  cluster.advance(2_000);
  const leader = cluster.frame().servers.find(({ role }) => role === 3)?.id ?? 1;
  cluster.partition([[leader], [1, 2, 3].filter((id) => id !== leader)]);
  const { operation = -1 } = cluster.client('old').put('x', '1', { server: leader });
  cluster.advance(1_000);
  cluster.heal();
  cluster.advance(4_000);
  const feed = new HistoryFeed();
  expect(feed.read(cluster).operations[operation]?.outcome).toBe('unknown');
  expect(all(cluster).length - operation).toBeGreaterThan(300);
  cluster.client('old').retry();
  cluster.advance(1_000);
  expect(feed.read(cluster).operations[operation]?.outcome).toBe('ok');
});

test('incremental lane layout equals a layout from scratch, also on another branch', async () => {
  const cluster = await Cluster.create({ servers: 3, seed: 5, load: { requestsPerSecond: 200 } });
  const feed = new HistoryFeed();
  let before = feed.read(cluster).operations;
  let lanes = lay([]);
  for (let round = 1; round < 60; round++) {
    if (round % 25 === 0) {
      cluster.seekTime(0);
      cluster.fork();
    } else cluster.advance(25);
    const { operations } = feed.read(cluster);
    [before, lanes] = [operations, lay(operations, lanes, before)];
    expect(lanes).toEqual(lay(cluster.history()));
  }
});
