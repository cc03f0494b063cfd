// @module-tag basic

import { expect, test } from 'vitest';
import { Cluster } from '../../engine.js';
import { rulesEverOff, rulesEverOffOnBranch } from './modified.js';

const namesOf = (cluster: Cluster) => rulesEverOff(cluster).map(({ name }) => name);

test('a run is modified Raft once a safety rule has been off, even after it is on again', async () => {
  using cluster = await Cluster.create({ servers: 3, seed: 7 });
  cluster.advance(100);
  expect(namesOf(cluster)).toEqual([]);
  const { step } = cluster.frame().header;
  cluster.setRule('persistVote', false);
  expect(namesOf(cluster)).toEqual(['persistVote']);
  cluster.setRule('persistVote', true);
  cluster.advance(500);
  expect(namesOf(cluster)).toEqual(['persistVote']);
  expect(await cluster.export('mermaid')).toContain('modified Raft: without persist-vote');
  cluster.seek(step);
  expect(namesOf(cluster)).toEqual([]);
  expect(await cluster.export('mermaid')).not.toContain('modified Raft');
  // What shows the whole branch shows that, too.
  expect(rulesEverOffOnBranch(cluster).map(({ name }) => name)).toEqual(['persistVote']);
});

test('a run that began without a safety rule stays modified Raft, and group commit does not count as one', async () => {
  using cluster = await Cluster.create({ servers: 3, seed: 7, rules: { majority: false, groupCommit: false } });
  cluster.setRule('majority', true);
  cluster.advance(100);
  expect(namesOf(cluster)).toEqual(['majority']);
});

test('without a rule that protects only availability, it is still Raft', async () => {
  using cluster = await Cluster.create({ servers: 3, seed: 1, rules: { preVote: false, noOp: false } });
  expect(namesOf(cluster)).toEqual([]);
});

test('the page and the exports agree on which rules are safety rules', async () => {
  using plain = await Cluster.create({ servers: 1, seed: 1 });
  for (const { name } of plain.rules()) {
    using cluster = await Cluster.create({ servers: 1, seed: 1, rules: { [name]: false } });
    expect((await cluster.export('mermaid')).includes('modified Raft'), name).toBe(namesOf(cluster).length > 0);
  }
});
