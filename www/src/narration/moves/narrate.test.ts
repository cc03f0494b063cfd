import { expect, onTestFinished, test } from 'vitest';
import { openCluster } from '../../../testing/open-cluster.js';
import type { Action } from '../../analysis/index.js';
import { en } from '../../i18n/en/index.js';
import { narrate } from './narrate.js';

async function narrated(text: string, action: Action): Promise<string> {
  const cluster = await openCluster({ text });
  onTestFinished(() => cluster.dispose());
  cluster.runScript();
  const { step } = cluster.frame().header;
  cluster.act(action);
  cluster.advance(60_000);
  const narration = narrate(cluster, { step, actions: [action] }, en);
  return `${narration?.move} ${narration?.result}`;
}

test('a timeout right after the crash of the leader says who ignored the candidate', async () => {
  const text = 'servers 5\nrule pre-vote off\nrule vote-stickiness on\nelect S1\nwrite x = 1\ncrash S1';
  expect(await narrated(text, { type: 'timeout', server: 2 })).toMatch(
    /S3, S4 and S5 had just heard from a leader, and ignored its first request\. S\d is the new leader/,
  );
});

test.each([
  [[1, 2, 4], 'You asked to replace S3 with S4.'],
  [[1, 2, 3, 4], 'You asked to add S4.'],
  [[1], 'You asked to remove S2 and S3.'],
])('a change of the voters to %j says who joins and who leaves', async (voters, sentence) => {
  expect(await narrated('servers 4\nelect S1\nremove S4', { type: 'changeMembership', voters })).toContain(sentence);
});

test.each([
  ['write x = ""', 'Read x: "".'],
  ['write y = 1', 'Read x: no value.'],
])('after %s, a read tells an empty value from a missing one', async (write, sentence) => {
  const read = { type: 'clientRead', client: 'B', key: 'x', server: 1 } as const;
  expect(await narrated(`servers 3\nelect S1\n${write}`, read)).toContain(sentence);
});
