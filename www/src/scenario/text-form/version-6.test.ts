// What scenario version 6 changes, as texts tell it.

import { expect, test } from 'vitest';
import { Cluster, type Scenario } from '../../engine.js';
import { en } from '../../i18n/en/index.js';
import { withPanelWords } from '../../i18n/index.js';
import { describeStep } from '../../narration/steps/describe-step.js';
import { compile } from '../../publish/markdown/recorder.js';

/** Compiles lines that are separated by semicolons, for three servers. */
const compiled = (lines: string) => compile(`${lines}; servers 3`.replaceAll('; ', '\n'));

async function played(text: string): Promise<Cluster> {
  const cluster = await Cluster.fromScenario((await compiled(text)) as Scenario);
  cluster.runScript();
  return cluster;
}

const ADDED_AGAIN = `write x = 1 nowait; hold AppendEntriesReply from S3; wait 200ms; remove S3; wipe S3; restart S3
add S3 as learner nowait; deliver AppendEntriesReply from S3; wait 1s`;

test('a server that is added again catches up, because the leader ignores its earlier reply', async () => {
  using cluster = await played(ADDED_AGAIN);
  expect(cluster.state(3)).toEqual({ x: '1' });
  const [ignored] = cluster
    .lastEvents({ kinds: ['messageIgnored'], limit: 100 })
    .filter(({ kind, data }) => kind === 'messageIgnored' && data.reason === 'earlierMembership');
  expect(ignored?.text).toMatch(/from S3: it answers a request from before its sender was added again/);
  using earlier = await played(`version 5\n${ADDED_AGAIN}`);
  expect(earlier.state(3)).toEqual({});
});

test('a learner that has lost its entries is not promoted, and the sentence says why', async () => {
  const text = 'write x = 1; add S4 as learner; wipe S4; restart S4; wait 1s';
  await expect(compiled(`${text}; promote S4`)).rejects.toThrow(/^line 6: S4 has lost entries.*new id/);
  await expect(compiled(`${text}; remove S4; add S5`)).resolves.toMatchObject({ version: 6 });
  await expect(compiled(`${text}; promote S4; version 5`)).resolves.toMatchObject({ version: 5 });
  using cluster = await played(text);
  expect(cluster.changeMembership({ addVoter: 4 }).refused?.reason.type).toBe('notCaughtUp');
  expect(describeStep(cluster, cluster.view().step, await withPanelWords(en))).toContain(
    'the learner has lost entries',
  );
});

test('a paused server takes a write when it resumes', async () => {
  const text = 'elect S1; pause S1; write x = 1 to S1 nowait; wait 100ms; resume S1; expect write succeeds';
  using cluster = await played(text);
  expect(cluster.lastEvents({ kinds: ['refused'] })).toEqual([]);
  await expect(compiled(`${text}; version 5`)).rejects.toThrow(/^line 6: /);
});

test('the outcome of a request to a paused server says that it waits', async () => {
  using cluster = await played('elect S1; pause S1');
  expect(cluster.client('a').put('x', '1', { server: 1 })).toMatchObject({ waiting: true });
  cluster.resume(1);
  expect(cluster.client('a').put('x', '2', { server: 1 })).not.toHaveProperty('waiting');
});

test('the outcome of a request to a leader that a snapshot blocks says that it waits', async () => {
  for (const copyOnWrite of [false, true]) {
    using cluster = await Cluster.create({ servers: 3, seed: 1, options: { snapshotMs: 50 }, rules: { copyOnWrite } });
    cluster.timeout(1);
    cluster.advance(140);
    cluster.act({ type: 'snapshot', server: 1 });
    const outcomes = [cluster.client('a').put('x', '1'), cluster.client('b').put('x', '2', { server: 1 })];
    expect(outcomes.map(({ waiting = false }) => waiting)).toEqual([!copyOnWrite, !copyOnWrite]);
  }
});
