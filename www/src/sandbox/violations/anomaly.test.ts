import { readFileSync } from 'node:fs';
import { expect, onTestFinished, test } from 'vitest';
import { anomalyOf } from '../../analysis/clients/anomaly.js';
import { rememberCheck } from '../../analysis/clients/history-check.js';
import { INVARIANTS } from '../../engine/catalog/names.js';
import { Cluster } from '../../engine.js';
import { violations } from '../../i18n/en/features/violations.js';

async function run(name: string, invariant: string) {
  const scenario = readFileSync(new URL(`../../../../scenarios/${name}.json`, import.meta.url), 'utf8');
  using lesson = await Cluster.fromScenario(scenario);
  const run = lesson.runs().find((one) => one.name.endsWith('without-rule'));
  const cluster = await Cluster.fromScenario(run?.scenario ?? '');
  onTestFinished(() => cluster.dispose());
  cluster.runUntil({ type: 'violation' });
  cluster.advance(100);
  const violation = cluster.violations().find((one) => one.invariant === invariant);
  if (!violation) throw new Error(`${name} does not violate ${invariant}`);
  return { violation, history: cluster.history(), cluster };
}

test('a stale read names the client and both values, but only if the values prove it', async () => {
  const { violation, history, cluster } = await run('stale-read', 'I29');
  const anomaly = anomalyOf(violation, cluster);
  expect(anomaly && violations.anomaly(anomaly)).toBe(
    'Stale read: client a got "old" after the write of "new" had completed.',
  );

  const acceptedReads = history.map(({ id }) => id);
  rememberCheck(cluster, 0, { linearizableUntil: 0, orders: [], acceptedReads, breaks: [] });
  expect(anomalyOf(violation, cluster)).toEqual({
    kind: 'staleState',
    client: 'a',
    key: 'x',
    server: 1,
  });
});

test('a command that is executed twice names its client', async () => {
  const { violation, history, cluster } = await run('executed-twice', 'I30');
  expect(anomalyOf(violation, cluster)).toMatchObject({
    kind: 'executedTwice',
    client: history[0]?.client,
  });
});

test('every invariant has a summary', () => {
  expect(Object.keys(violations.summaries)).toEqual(INVARIANTS.map(([id]) => id));
});
