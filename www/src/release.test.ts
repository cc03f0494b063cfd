// What release 172bb09 offered and stored. The fixtures were written by that commit: never regenerate them.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import * as engine from './engine.js';
import * as workshop from './workshop.js';

const fixture = (name: string) => readFileSync(new URL(`../fixtures/172bb09/${name}`, import.meta.url), 'utf8');

const runs = fixture('runs.jsonl')
  .trim()
  .split('\n')
  .map((line) => JSON.parse(line));

test.each(runs)('$name replays to its hash, as a recording and as a link', async (run) => {
  const { name: _, recording, link, ...expected } = run;
  for (const cluster of [await engine.Cluster.load(recording), await engine.Cluster.fromLink(link)]) {
    const { step, timeMs } = cluster.view();
    expect({ step, timeMs, branches: cluster.branches().length, traceHash: cluster.traceHash() }).toEqual(expected);
    cluster.dispose();
  }
});

test.each([
  ['engine.js', engine],
  ['workshop.js', workshop],
])('%s keeps every export and method', (file, module) => {
  const released: Record<string, string[]> = JSON.parse(fixture('names.json'))[file];
  const exported = new Map<string, unknown>(Object.entries(module));
  expect([...exported.keys()]).toEqual(expect.arrayContaining(Object.keys(released)));
  for (const [name, members] of Object.entries(released)) {
    const { prototype } = exported.get(name) as { prototype: object };
    expect(
      members.filter((member) => !(member in prototype)),
      name,
    ).toEqual([]);
  }
});

test('`eager`, `completeEngine` and `isEngineComplete` still work', async () => {
  await engine.completeEngine();
  expect(engine.isEngineComplete()).toBe(true);
  const cluster = await engine.Cluster.create({ servers: 3, seed: 1 }, { eager: true });
  expect(cluster.runUntil({ type: 'leader' }).held).toBe(true);
  cluster.dispose();
});
