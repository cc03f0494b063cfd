// Exports from JavaScript: every format there is, and nothing else.
// @module-tag basic

import { readFileSync } from 'node:fs';
import { Ajv2020 } from 'ajv/dist/2020.js';
import { expect, test } from 'vitest';
import { Cluster, EXPORT_FORMATS, RaftError } from '../../engine.js';

test('every format exports the run up to the current step', async () => {
  using cluster = await Cluster.create({ servers: 3, seed: 7, rules: { preVote: false } });
  cluster.timeout(1);
  cluster.runUntil({ type: 'leader' });
  const texts = EXPORT_FORMATS.map(async (format) => [format, await cluster.export(format)] as const);
  const text = Object.fromEntries(await Promise.all(texts));
  const trace = JSON.parse(text['trace-json'] ?? '');
  expect(trace.format).toBe('raft-playground-trace');
  expect(trace.end).toMatchObject({ stateHash: cluster.stateHash(), traceHash: cluster.traceHash() });
  expect(trace.events).toHaveLength(cluster.events().length);
  expect(JSON.parse(text['chrome-trace'] ?? '').traceEvents.length).toBeGreaterThan(20);
  expect(text.mermaid).toMatch(/^sequenceDiagram\n {2}%% Raft without pre-vote\n {2}participant S1\n/);
  expect(text.shiviz).toMatch(/^\(\?<host>.*\n\n# Raft without pre-vote\nuser \{"user":1\}\n0\.000 ms /);
  expect(text['history-jsonl']).toMatch(/^\{"type":"history"/);
  expect(text.edn).toMatch(/^; \{"type":"history"/);
  expect(text.tla).toContain('"name":"BecomeLeader"');
});

test('a trace notes the steps that TLC cannot check, and an unknown format is refused with a message', async () => {
  using cluster = await Cluster.create({
    servers: 3,
    seed: 7,
    network: { latencyMs: [1, 2], duplicatePermille: 1000 },
  });
  cluster.advance(1_000);
  const codeOf = (call: Promise<unknown>) =>
    call.catch((error: unknown) => (error instanceof RaftError ? `${error.code}: ${error.message}` : error));
  expect(await cluster.export('tla')).toMatch(
    /"text":"event \d+: etcd's specification does not model a message that arrives twice"/,
  );
  // biome-ignore lint/suspicious/noExplicitAny: the whole point is to pass what the types forbid.
  expect(await codeOf(cluster.export('pdf' as any))).toMatch(/trace-json/);
});

test('traces follow their schema, and changed ones do not', async () => {
  const schema = (name: string) => JSON.parse(readFileSync(`schemas/${name}.schema.json`, 'utf8'));
  const isTrace = new Ajv2020({ strict: false, validateFormats: false, schemas: [schema('scenario')] }).compile(
    schema('trace'),
  );
  for (const id of ['split-brain', 'figure-8', 'leader-append-only', 'fsync-ceiling']) {
    using cluster = await Cluster.fromScenario(readFileSync(`scenarios/${id}.json`, 'utf8'));
    cluster.advance(3_000);
    const trace = JSON.parse(await cluster.export('trace-json'));
    expect(isTrace(trace), `${id}: ${JSON.stringify(isTrace.errors?.slice(0, 2))}`).toBe(true);
    expect(isTrace({ ...trace, version: 2 })).toBe(false);
    trace.events[3].name = 'unheardOf';
    expect(isTrace(trace)).toBe(false);
  }
});
