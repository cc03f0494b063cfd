import { expect, test } from 'vitest';
import { openCluster } from '../../../testing/open-cluster.js';
import type { RunState } from '../../engine/run.js';
import type { Cluster } from '../../engine.js';
import { record } from '../../scenario/recorded/record.js';
import { RecordedRun } from '../../scenario/recorded/recorded-run.js';
import { Workshop } from '../../workshop.js';
import type { OperationView } from '../index.js';
import { staleReads } from './history-check.js';
import { NEIGHBOURS, stalenessOf } from './stale-reads.js';

type Row = [kind: OperationView['kind'], value: string | null, calledMs: number, returnedMs: number | null];

/** Whether the last of these operations, each by another client on one key, is a stale read. */
function stale(...rows: Row[]): boolean {
  const operations = rows.map(([kind, value, calledMs, returnedMs], id): OperationView => {
    const rest = { key: 'x', mode: null, expected: null, matched: null, server: 1 };
    return {
      id,
      client: `c${id}`,
      kind,
      value,
      calledMs,
      returnedMs,
      outcome: returnedMs === null ? null : 'ok',
      ...rest,
    };
  });
  const header = { branch: 0, clients: operations.length };
  const run = { experiment: {}, frame: () => ({ header }), history: () => operations } as unknown as RunState;
  return stalenessOf(operations.at(-1) as OperationView, operations.slice(-NEIGHBOURS), run) !== undefined;
}

test('a read is stale if its value was replaced before it was called', () => {
  expect(stale(['put', 'old', 0, 10], ['put', 'new', 20, 30], ['get', 'old', 40, 50])).toBe(true);
  expect(stale(['put', 'old', 0, 10], ['delete', null, 20, 30], ['get', 'old', 40, 50])).toBe(true);
  expect(stale(['append', 'a', 0, 10], ['append', 'b', 20, 30], ['get', 'a', 40, 50])).toBe(true);
  expect(stale(['put', 'new', 0, 10], ['get', null, 40, 50])).toBe(true);
});

test('a read is not stale if some order of the writes explains it', () => {
  expect(stale(['put', 'old', 0, 10], ['put', 'new', 20, 45], ['get', 'old', 40, 50])).toBe(false);
  expect(stale(['put', 'old', 0, 25], ['put', 'new', 20, 30], ['get', 'old', 40, 50])).toBe(false);
  expect(stale(['put', 'old', 0, null], ['put', 'new', 20, 30], ['get', 'old', 40, 50])).toBe(false);
  expect(stale(['put', '1', 0, 10], ['put', '2', 20, 30], ['put', '1', 32, 35], ['get', '1', 40, 50])).toBe(false);
  expect(stale(['append', 'a', 0, 10], ['append', 'b', 20, 30], ['get', 'ab', 40, 50])).toBe(false);
});

test('a read is not stale if a write from long before can still explain it', () => {
  const others = Array.from({ length: 2 * NEIGHBOURS }, (): Row => ['get', null, 1, 2]);
  const rest: Row[] = [...others, ['put', 'old', 5, 10], ['put', 'new', 20, 30], ['get', 'old', 40, 50]];
  expect(stale(...rest)).toBe(true);
  expect(stale(['put', 'old', 0, null], ...rest)).toBe(false);
});

const CUT_OFF = 'servers 3\nelect S1\nwrite x = 1 as A\nisolate S3';
const ask = (cluster: Cluster, client: string, mode: 'local' | 'session') =>
  cluster.act({ type: 'clientRead', client, key: 'x', mode, server: 3 });

async function cutOff(): Promise<Cluster> {
  const cluster = await openCluster({ script: CUT_OFF });
  cluster.advance(1_000);
  return cluster;
}

test.each([
  ['A', 'before', false],
  ['B', 'before', false],
  ['A', 'after', true],
  ['B', 'after', true],
])('a read of %s at the time of a return, but %s it, is judged as the checker does', async (client, when, isStale) => {
  using cluster = await cutOff();
  using workshop = new Workshop({ worker: false });
  cluster.act({ type: 'clientWrite', client: 'A', key: 'x', value: '2', server: 1 });
  // The leader gets its follower's reply at the time at which it resumes.
  cluster.advance(3);
  cluster.act({ type: 'pause', server: 1 });
  cluster.advance(60);
  if (when === 'before') ask(cluster, client, 'local');
  cluster.act({ type: 'resume', server: 1 });
  while (cluster.history()[1]?.outcome === null) cluster.step();
  if (when === 'after') ask(cluster, client, 'local');
  cluster.advance(100);
  const [, write, read] = cluster.history();
  expect(read).toMatchObject({ calledMs: write?.returnedMs, value: '1' });
  const { levels } = await workshop.checkRun(cluster.pack(), 'linearizable');
  expect(levels[0]?.verdict).toBe(isStale ? 'violated' : 'holds');
  const recorded = RecordedRun.parse(record(cluster, { allEvents: false }));
  recorded.seek(cluster.frame().header.step);
  for (const run of [cluster, recorded]) expect(staleReads(run.history(), run)).toEqual(isStale ? [read] : []);
});

test('a stale session read is allowed, unless its server may lack what the client has seen', async () => {
  using cluster = await cutOff();
  cluster.act({ type: 'clientWrite', client: 'A', key: 'x', value: '2', server: 1 });
  cluster.advance(100);
  cluster.act({ type: 'setRule', rule: 'sessionGuarantee', on: false });
  ask(cluster, 'B', 'session');
  ask(cluster, 'A', 'session');
  ask(cluster, 'B', 'local');
  const operations = cluster.history();
  expect(operations.slice(2).map((read) => stalenessOf(read, operations, cluster))).toEqual(
    ['allowed', 'stale', 'stale'].map((kind) => ({ kind, missed: 1 })),
  );
});
