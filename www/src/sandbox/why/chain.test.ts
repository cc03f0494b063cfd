import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { Cluster } from '../../engine.js';
import { chainOf } from './chain.js';

test('the chain of a stale read includes the partition and the election that the old leader missed', async () => {
  const scenario = readFileSync(new URL('../../../../scenarios/stale-read.json', import.meta.url), 'utf8');
  using lesson = await Cluster.fromScenario(scenario);
  const run = lesson.runs().find(({ name }) => name.endsWith('without-rule'));
  using cluster = await Cluster.fromScenario(run?.scenario ?? '');
  cluster.runUntil({ type: 'violation' });
  const violations = cluster.violations();
  const { events, background } = chainOf(cluster, violations[0]?.event ?? 0, cluster.markers(), violations);
  const added = events.filter(({ id }) => background.has(id)).map(({ text }) => text);
  expect(added).toEqual([
    expect.stringMatching(/^S2 wins the election/),
    expect.stringMatching(/^partition: S1 \| S2 S3/),
  ]);
  expect(events.filter(({ text }) => text.startsWith('client a reads x'))).toHaveLength(1);
  expect(events.at(-1)?.kind).toBe('violated');
});
