import { expect, test } from 'vitest';
import type { Action } from '../analysis/index.js';
import { INVARIANTS } from '../engine/catalog/names.js';
import { Cluster } from '../engine.js';
import { en } from './en/index.js';
import { zh } from './zh/index.js';

/** The event in which S1 steps down after the faults. */
async function stepDownAfter(faults: Action[]) {
  using cluster = await Cluster.create({ servers: 5, seed: 1 });
  cluster.act({ type: 'timeout', server: 1 });
  cluster.advanceTo(500);
  for (const fault of faults) cluster.act(fault);
  cluster.act({ type: 'propose', server: 1, command: 'x=1' });
  cluster.advanceTo(4_000);
  const events = cluster.lastEvents({ server: 1, kinds: ['becomeFollower'], limit: 100 });
  const event = events.findLast(({ data }) => JSON.stringify(data).includes('noQuorum'));
  if (!event) throw new Error('S1 has not stepped down');
  return event;
}

test('a leader that gets no replies steps down for that cause alone', async () => {
  const event = await stepDownAfter([{ type: 'partition', groups: [[1], [2, 3, 4, 5]] }]);
  expect(en.happened(event)).toBe('S1 steps down in term 1: no majority has replied for an election timeout');
  expect(zh.happened(event)).toContain('：一个选举超时内没有收到多数派的响应，主动退位');
});

test('a leader whose majority replies but stores nothing steps down for that cause alone', async () => {
  const event = await stepDownAfter([
    { type: 'setDiskLatency', server: 3, ms: 10_000 },
    { type: 'cut', a: 1, b: 4 },
    { type: 'cut', a: 1, b: 5 },
  ]);
  expect(en.happened(event)).toBe(
    'S1 steps down in term 1: no majority has stored its next entry for 12 election timeouts',
  );
  expect(zh.happened(event)).toContain('：连续 12 个选举超时，下一个条目都没能保存到多数派，主动退位');
});

test('an event that does not know its cause names neither', () => {
  const data = { term: 1, leader: null, reason: { type: 'noQuorum' } } as const;
  expect(en.happened({ kind: 'becomeFollower', server: 1, data })).toMatch(/lost the support of a majority$/);
});

test('the badge of a violation quotes the name of its invariant, or says what happened', () => {
  for (const [t, before, after, anomalies] of [
    [en, '', ' violated', { I30: 'Executed twice' }],
    [zh, '违反了', '', { I30: '重复执行' }],
  ] as const)
    for (const [id, english] of INVARIANTS) {
      const name = t.invariantName(id, english);
      expect(t.figure.violated(name, id)).toBe(Object(anomalies)[id] ?? `${before}“${name}”${after}`);
      expect(t.saysViolation(name)).toContain(`“${name}”`);
    }
});
