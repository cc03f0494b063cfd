// The panels agree on the counts of a joint configuration, also under manual delivery.

import { expect, onTestFinished, test } from 'vitest';
import { attach } from '../../devtools.js';
import { Cluster } from '../../engine.js';
import { loadStrings, withPanelWords } from '../../i18n/index.js';
import { explainStep } from '../../model/algorithm/explain.js';
import { readMembership } from '../../model/cluster/membership.js';
import { NO_FACTS } from '../../model/stage-facts.js';
import { serverNotes } from '../inspector/notes.js';
import { voterFacts } from '../stage/voters/facts.js';
import { voterGroups } from '../stage/voters/room.js';
import { findings, readScene } from '../why/stalls.js';
import { valuesOf } from './wording.js';

async function wording(language: string) {
  const t = await withPanelWords(await loadStrings(language));
  return { t, words: await t.algorithm() };
}
const en = await wording('en');
const zh = await wording('zh');

/** S1 changes five voters to S1, S2 and S3. Only S4 and S5 have acknowledged the joint configuration. */
async function joint() {
  const cluster = await Cluster.create({ servers: 5, seed: 4 });
  onTestFinished(() => cluster.dispose());
  const raft = attach(cluster);
  raft.manual(true);
  raft.timeout(1);
  raft.deliverAll();
  raft.changeMembership({ voters: [1, 2, 3] });
  for (const to of [4, 5]) raft.deliverAll({ from: 1, to });
  for (const from of [4, 5]) raft.deliverAll({ from, to: 1 });
  return { cluster, raft };
}

/** The values of a rule in the current step, in both languages. */
const valuesIn = (cluster: Cluster, rule: string): string[] =>
  explainStep(cluster)
    .applied.filter((it) => it.rule === rule)
    .flatMap((it) => [en, zh].map((language) => valuesOf(language, it, 1)));

const why = (cluster: Cluster) => findings(readScene(cluster, NO_FACTS.links));

test('a held link is not cut', async () => {
  const { cluster } = await joint();
  const counted = () => {
    const membership = readMembership(cluster);
    const { groups } = voterFacts(cluster, membership, voterGroups(cluster.frame(), membership, false));
    return groups.flat().map((row) => row.counted.join(''));
  };
  expect(counted()).toEqual(['12345', '123']);
  expect(why(cluster).map(({ kind }) => kind)).toEqual(['held', 'notCommitted']);
  cluster.cut(1, 2);
  expect(counted()).toEqual(['1345', '13']);

  cluster.heal();
  for (const b of [2, 3, 4, 5]) cluster.act({ type: 'holdLink', a: 1, b });
  expect(counted()).toEqual(['12345', '123']);
  expect(why(cluster).map(({ kind }) => kind)).not.toContain('partitioned');
});

test('each count of copies names its voters', async () => {
  const { cluster } = await joint();
  expect(valuesIn(cluster, 'commitMajority')).toEqual([
    'entry 2 is known to be on 3 of 5 old voters (S1 S4 S5) and 1 of 3 new voters (S1)',
    '旧配置的 5 个投票成员中有 3 个（S1 S4 S5）、新配置的 3 个投票成员中有 1 个（S1）已确认保存了条目 2',
  ]);
  for (const [{ t }, count] of [
    [en, '1 of the 2 copies needed among the new voters'],
    [zh, '在新投票成员中只确认了 1 份副本，需要 2 份'],
  ] as const) {
    expect(serverNotes(cluster, cluster.inspect(1), t)).toEqual([expect.stringContaining(count)]);
    expect(why(cluster).map(t.finding).join()).toContain(count);
  }
});

test('a vote is counted in each half, and a pre-vote does not count for the election', async () => {
  const { cluster, raft } = await joint();
  for (const rule of ['voteStickiness', 'preVote'] as const) cluster.setRule(rule, rule === 'preVote');
  raft.timeout(4);
  const ask = (voter: number, kind: 'PreVote' | 'RequestVote') => {
    raft.deliver({ from: 4, to: voter, kind });
    raft.deliver({ from: voter, to: 4, kind: `${kind}Reply` });
  };
  for (const voter of [2, 3]) ask(voter, 'PreVote');
  expect(valuesIn(cluster, 'countVote')[0]).toBe(
    'S3 grants its pre-vote; granted so far by 3 of 5 old voters (S2 S3 S4) and 2 of 3 new voters (S2 S3)',
  );
  ask(5, 'RequestVote');
  expect(valuesIn(cluster, 'countVote')).toEqual([
    'S5 grants its vote; granted so far by 2 of 5 old voters (S4 S5) and 0 of 3 new voters',
    'S5 同意投票；旧配置的 5 个投票成员中有 2 个（S4 S5）、新配置的 3 个投票成员中有 0 个已同意',
  ]);
});
