import { expect, test } from 'vitest';
import { parseConfiguration } from '../../../analysis/cluster/configurations.js';
import { Cluster } from '../../../engine.js';
import { en } from '../../../i18n/en/index.js';
import { withNames } from '../../../i18n/named.js';
import { describeEntry, describeWindow } from './labels.js';

test('a configuration entry says what it changes, wherever the window starts', async () => {
  using cluster = await Cluster.create({ servers: 3, spares: 2, seed: 1 });
  cluster.timeout(1);
  cluster.advance(500);
  const changes: Parameters<Cluster['changeMembership']>[0][] = [
    { addLearner: 4 },
    { addVoter: 4 },
    { demote: 3 },
    { remove: 3 },
    { addLearner: 5 },
    { voters: [1, 4, 5] },
  ];
  for (const change of changes) {
    cluster.changeMembership(change);
    cluster.advance(1_000);
  }
  const from = (first: number) => [...describeWindow(cluster, cluster.log(1, first), en).values()];
  const labels = ['no-op', 'learner S4', 'voter S4', 'demote S3', 'remove S3', 'learner S5', 'C_old,new', 'C_new'];
  for (let first = 1; first <= labels.length; first++)
    expect(from(first).map(({ labels: [label] }) => label)).toEqual(labels.slice(first - 1));
  expect(from(2)[0]?.spoken).toBe('learner S4 (voters S1 S2 S3; learners S4)');
  expect(from(2)[0]?.labels).toEqual(['learner S4', '+S4']);
  expect(from(3)[0]?.labels).toEqual(['voter S4', '↑S4']);
  expect(from(4)[0]?.labels).toEqual(['demote S3', '↓S3']);
  expect(from(7)[0]?.spoken).toBe('C_old,new (old voters S1 S2 S4; new voters S1 S4 S5)');
});

test('a command says its client and serial number if they are given, and keeps them in a narrow cell', async () => {
  using cluster = await Cluster.create({ servers: 1, seed: 1 });
  const entries = [1, 2].map((index) => ({ index, term: 1, kind: 'command' as const, text: 'x=1' }));
  const described = describeWindow(cluster, { ...cluster.log(1), entries }, en, [{ index: 2, client: 'a', serial: 7 }]);
  expect([...described.values()].map(({ labels }) => labels)).toEqual([['x=1'], ['a#7 x=1', 'a#7']]);
});

test('names with spaces and signs stay whole', () => {
  const t = withNames(en, () => ({ names: ['Node 1', 'a + b', 'S1', 'Node 4'] }));
  const texts = ['S1 S2 S3', 'S1 S2 S3 + S4', 'S1 S2 S3 S4', 'S1 S3 S4', 'S3'];
  const entries = texts.map((text, i) => ({ index: i + 1, term: 1, kind: 'configuration' as const, text }));
  const labels = entries
    .slice(1)
    .map((entry, i) => describeEntry(entry, parseConfiguration(entries[i] ?? entry), t).labels[0]);
  expect(labels).toEqual(['learner Node 4', 'voter Node 4', 'remove a + b', 'remove Node 1, Node 4']);
});
