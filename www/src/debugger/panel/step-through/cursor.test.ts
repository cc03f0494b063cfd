// Step through on real steps, without its view.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { explainEvent, explainStep } from '../../../analysis/algorithm/explain.js';
import { sourceOf } from '../../../analysis/algorithm/source.js';
import type { Applied, Explanation } from '../../../analysis/algorithm/types.js';
import { Cluster } from '../../../engine.js';
import { traceLines } from '../../debug-engine/trace-lines.js';
import { Cursor, type Move } from './cursor.js';

async function scenario(name: string): Promise<Cluster> {
  const file = new URL(`../../../../../scenarios/${name}.json`, import.meta.url);
  const cluster = await Cluster.fromScenario(readFileSync(file, 'utf8'));
  cluster.runScript({ maxSteps: 600 });
  return cluster;
}

const traceOf = (cluster: Cluster, { event, server }: Explanation) => traceLines(cluster, event?.id ?? -1, { server });

async function open(cluster: Cluster, explanation: Explanation): Promise<Cursor> {
  return new Cursor(await traceOf(cluster, explanation), explanation.applied, explanation.decided as Applied);
}

async function openStep(name: string, step: number): Promise<Cursor> {
  using cluster = await scenario(name);
  return await open(cluster, explainStep(cluster, step));
}

/** Repeats a move for as long as it is possible, and reads each position. */
function repeat<T>(cursor: Cursor, move: Move, read: () => T): T[] {
  const seen = [read()];
  while (cursor.move(move)) seen.push(read());
  return seen;
}

test('each rule of every step of figure-8 opens at its line', { tags: 'full' }, async () => {
  using cluster = await scenario('figure-8');
  let opened = 0;
  for (let step = 1; step <= cluster.frame().header.step; step++) {
    const explanation = explainStep(cluster, step);
    const { applied, server } = explanation;
    if (applied.length === 0) continue;
    const trace = await traceOf(cluster, explanation);
    for (const rule of applied) {
      if (!rule.place) continue;
      const expected = { ...sourceOf(rule.place), values: { self: { id: server } } };
      expect(new Cursor(trace, applied, rule).line, `step ${step}, ${rule.rule}`).toMatchObject(expected);
      opened++;
    }
  }
  expect(opened).toBe(586);
});

test('the refused commit opens with both terms, and its rule stays selected on the next line', async () => {
  const cursor = await openStep('figure-8', 98);
  const { rule, at } = cursor;
  expect(cursor.names.slice(0, 2)).toMatchObject([
    { path: 'entry_term', value: 2 },
    { path: 'self.current_term', value: 4 },
  ]);
  cursor.move('over');
  expect([cursor.rule, cursor.at > at]).toEqual([rule, true]);
  cursor.move('rule');
  expect(cursor.at).toBe(at);
});

test('the rules are visited in turn, also those that share a line', async () => {
  const cursor = await openStep('figure-8', 2);
  repeat(cursor, 'previousRule', () => {});
  const forwards = repeat(cursor, 'nextRule', () => cursor.rule.rule);
  expect(forwards).toHaveLength(9);
  expect(forwards.slice(-2)).toEqual(['persistTerm', 'persistVote']);
  expect(repeat(cursor, 'previousRule', () => cursor.rule.rule).reverse()).toEqual(forwards);
});

test('Next line passes every rule of a write, of its append and of its commit', async () => {
  using cluster = await Cluster.create({ servers: 3, seed: 4, network: { manual: true } });
  cluster.tickServer(1, 300);
  cluster.deliverAll();
  for (const act of [
    () => cluster.client('a').put('x', '1'),
    () => cluster.deliver({ from: 1, to: 2 }),
    () => cluster.deliver({ from: 2, to: 1 }),
  ]) {
    act();
    const cursor = await open(cluster, explainStep(cluster, cluster.frame().header.step));
    expect(cursor.stops.length).toBeGreaterThan(1);
    repeat(cursor, 'back', () => {});
    const visited = repeat(cursor, 'over', () => cursor.at);
    expect(visited).toEqual(expect.arrayContaining(cursor.stops.map(({ at }) => at)));
    expect(visited.map((at) => cursor.lines[at]?.name).join()).not.toMatch(/Log::|request_read_index/);
  }
});

test('Into skips accessors and containers, and passes every rule', async () => {
  const cursor = await openStep('figure-8', 135);
  repeat(cursor, 'back', () => {});
  const visited = repeat(cursor, 'into', () => cursor.at);
  expect(visited).toEqual(expect.arrayContaining(cursor.stops.map(({ at }) => at)));
  expect(visited.map((at) => cursor.lines[at]?.name).join()).not.toMatch(/SharedVec|Log::|Rules::has|Node::role/);
});

test.each([
  ['figure-8', 8],
  ['install-snapshot', 41],
])('%s, step %i: the check of an action on a copy of the node is left out', async (name, step) => {
  const { lines, line, stop } = await openStep(name, step);
  expect(stop).toBeDefined();
  expect(lines.filter((other) => other.file === line.file && other.line === line.line)).toHaveLength(1);
});

test('a heartbeat that is due at the time of a write has the line of the timer', async () => {
  const { stops } = await openStep('transfer-leadership', 28);
  expect(stops.slice(0, 2).map(({ rule }) => rule.place)).toEqual(['heartbeat', 'appendCommand']);
});

test('a resumed server opens at the input that was asked for', async () => {
  using cluster = await Cluster.create({ servers: 3, seed: 4 });
  cluster.runUntil({ type: 'committed', index: 1 });
  const leader = Number(cluster.lastEvents({ kinds: ['becomeLeader'] })[0]?.server);
  const follower = (leader % 3) + 1;
  cluster.advance(100);
  cluster.pause(follower);
  for (const command of ['x=1', 'x=2']) {
    cluster.propose(leader, command);
    cluster.advance(40);
  }
  cluster.resume(follower);
  cluster.advance(1);
  const appended = cluster
    .events({ limit: 10_000 })
    .filter((it) => it.kind === 'entriesAppended' && it.server === follower);
  for (const [i, event] of appended.slice(-2).entries()) {
    const { line } = await open(cluster, explainEvent(cluster, event));
    expect(line.values.self).toHaveProperty('log.entries.length', i + 1);
  }
});

test('a moved value is neither listed as a change nor shown as freed memory', async () => {
  const cursor = await openStep('install-snapshot', 79);
  cursor.move('out');
  expect(cursor.line).toMatchObject({ name: 'Node::handle_install_snapshot', values: { data: null } });
  expect(new Set(cursor.changed.changes.map(({ path }) => path.split('.')[0]))).toEqual(new Set(['self']));
  cursor.move('back');
  expect(cursor.line.values.data).toMatch(/^“/);
});
