// Each kind of fact about the past, as the Sandbox words it in both languages.

import { expect, test } from 'vitest';
import { Random } from '../../../../course/challenges/exercises/random.js';
import { openCluster } from '../../../testing/open-cluster.js';
import { randomSandboxAction } from '../../../testing/random-actions.js';
import { testSample } from '../../../testing/sample.js';
import { seedsUpTo, sized } from '../../../testing/sized.js';
import { type Action, type Cluster, RaftError } from '../../engine.js';
import { en } from '../../i18n/en/index.js';
import { zh } from '../../i18n/zh/index.js';
import { attempt } from '../../moves/play.js';
import { narrate, type UserMove } from './narrate.js';

/** A number is a time to wait, in milliseconds. */
type Line = Action | number;

function play(run: Cluster, lines: Line[]): UserMove {
  let move: UserMove = { step: 0, actions: [] };
  for (const line of lines) {
    const { step } = run.frame().header;
    if (typeof line === 'number') run.advance(line);
    else {
      const refused = attempt(run, line);
      move = { step, actions: [line], ...(refused && { refused }) };
    }
  }
  return move;
}

/** S2 leads. */
async function sandbox(seed = 1): Promise<Cluster> {
  const run = await openCluster({ servers: 5, seed, preset: 'paper' });
  while (run.frame().header.step < 30) run.step();
  return run;
}

const captions = (run: Cluster, move: UserMove) =>
  [en, zh].map((t) => narrate(run, move, t)).map((one) => (one ? `${one.move} ${one.result}` : ''));

const ALL = [1, 2, 3, 4, 5];
const X = { client: 'A', key: 'x' };
const WRITE: Action = { type: 'clientWrite', ...X, value: '1' };
const DELETE: Action = { type: 'clientDelete', ...X };
const READ = { type: 'clientRead', ...X } as const;
const HEAL: Action = { type: 'heal' };
const PARTITION: Action = {
  type: 'partition',
  groups: [
    [1, 2],
    [3, 4, 5],
  ],
};
const on = (type: 'crash' | 'restart' | 'pause' | 'resume' | 'timeout' | 'snapshot', ...servers: number[]): Action[] =>
  servers.map((server) => ({ type, server }));
const rule = (name: Extract<Action, { type: 'setRule' }>['rule'], isOn: boolean): Action => ({
  type: 'setRule',
  rule: name,
  on: isOn,
});
const ADD_LEARNER: Action = { type: 'changeMembership', addLearner: 6 };

test.each<[string, Line[], string | RegExp, string | RegExp]>([
  [
    'a cas that does not match',
    [{ type: 'clientCas', ...X, value: '1', expected: '7' }, 100],
    'Set x to 1 if it is 7: nothing changed. The value of x was not 7.',
    '若 x 为 7 则设为 1：未作修改。 x 当时的值不是 7。',
  ],
  [
    'a cas that matches',
    [{ type: 'clientCas', ...X, value: '1' }, 100],
    'Set x to 1 if it is unset: confirmed. 5 of 5',
    '若 x 不存在则设为 1：已确认。',
  ],
  ['an empty value', [{ type: 'clientWrite', ...X, value: '' }, 100], 'Write x = "": confirmed.', 'x = ""'],
  [
    'a cas of empty values',
    [{ type: 'clientCas', ...X, value: '', expected: '' }, 100],
    'Set x to "" if it is "": nothing changed. The value of x was not "".',
    '若 x 为 "" 则设为 ""',
  ],
  ['a delete', [DELETE, 100], 'Delete x: confirmed. 5 of 5', '删除 x：已确认。'],
  [
    'an append',
    [{ type: 'clientAppend', ...X, value: 'a' }, 100],
    'Append a to x: confirmed.',
    '向 x 追加 a：已确认。',
  ],
  ['a sync', [{ type: 'clientSync', client: 'A' }, 100], 'Sync: confirmed. S2 first checked', 'sync：已确认。'],
  [
    'a retry',
    [PARTITION, WRITE, 2_500, { type: 'clientRetry', client: 'A' }],
    'Retry x = 1: sent.',
    '重试 x = 1：已发出。',
  ],
  ['a repeated value', [WRITE, 100, PARTITION, WRITE, 100], 'sent. 2 of 5 servers have a copy.', '有 2 个保存了副本'],
  [
    'a lease read without leases',
    [{ ...READ, mode: 'lease' }, 100],
    'This cluster has no leases, so S2 first ran a round of heartbeats.',
    '读取 x：不存在。 这个集群没有启用租约',
  ],
  ['a read at a follower', [{ ...READ, server: 3 }, 200], 'S3 first checked with the leader', 'S3 先向 Leader 核实'],
  ['a local read', [{ ...READ, server: 3, mode: 'local' }], 'S3 answered from its copy.', '结果来自 S3 的副本。'],
  [
    'a read that its leader drops',
    [rule('checkQuorum', true), PARTITION, READ, 900],
    'refused. S2 stepped down before it could answer.',
    '还没来得及响应就退位了',
  ],
  [
    'a request to a crashed server',
    [...on('crash', 3), { ...READ, server: 3 }],
    'refused. S3 was down.',
    'S3 当时没有运行。',
  ],
  [
    'a deleted key',
    [WRITE, 100, DELETE, 100, ...on('crash', 2), 900],
    'is the new leader, and x is still deleted.',
    '对 x 的删除仍然有效',
  ],
  [
    'an overwritten delete',
    [PARTITION, DELETE, 900, HEAL, 300],
    'S2 steps down. “delete x” was never confirmed, and is overwritten.',
    'S2 退位。“删除 x”从未得到确认，已被覆盖。',
  ],
  [
    'a late commit',
    [...on('crash', 3, 4, 5), WRITE, 2_500, ...on('restart', 3), 300],
    'x = 1 got no answer, but took effect.',
    '但已经生效',
  ],
  [
    'no prediction without a safety rule',
    [rule('electionRestriction', false), ...on('crash', 3, 4, 5), WRITE, 2_500],
    /no answer\. Only 2 [^.]*\.$/,
    /需要 3 个。$/,
  ],
  [
    'a lost write',
    [rule('majority', false), PARTITION, WRITE, 900, HEAL, 300],
    'A confirmed write is lost: x = 1.',
    '已确认的写入丢失了：x = 1。',
  ],
  [
    'lying disks',
    [...ALL.map((server): Action => ({ type: 'setDiskLies', server, on: true })), WRITE, 200],
    'confirmed. A guarantee is broken: disks reported',
    '磁盘谎报',
  ],
  [
    'a failed pre-vote',
    [rule('preVote', true), ...on('timeout', 4), 100],
    'refused its first request.',
    '拒绝了它的第一次请求',
  ],
  [
    'a candidate with an old log',
    [rule('voteStickiness', false), ...on('crash', 4), WRITE, 100, ...on('restart', 4), ...on('timeout', 4), 900],
    'S4 lost its election: S1, S2, S3 and S5 had more up-to-date logs.',
    'S4 落选：S1、S2、S3、S5 的日志较新。',
  ],
  [
    'a split vote',
    [rule('voteStickiness', false), ...on('crash', 1, 2), ...on('timeout', 3, 4), 900],
    'S3 and S4 split the vote, and nobody won that election.',
    '选票被 S3、S4 瓜分',
  ],
  [
    'total loss',
    [{ type: 'setLoss', permille: 1_000 }, ...on('crash', 3)],
    'The network loses every message, so S2 reaches nobody.',
    'S2 联系不上任何节点',
  ],
  [
    'an aborted transfer',
    [...on('crash', 3), { type: 'transferLeadership', target: 3 }, 900],
    'S2 aborted the handover',
    '领导权移交已中止',
  ],
  ['a compaction', [WRITE, 200, ...on('snapshot', 2), 100], 'S2 replaces the applied part', 'S2 用快照替换了'],
  [
    'a learner that is down',
    [ADD_LEARNER, 300, ...on('crash', 6), 900, { type: 'changeMembership', addVoter: 6 }],
    'You asked to give S6 a vote. S6 is a learner, and gets no vote while it does not answer.',
    'Learner S6 没有响应',
  ],
])('%s', async (_, lines, english, chinese) => {
  using run = await sandbox();
  const [inEnglish, inChinese] = captions(run, play(run, lines));
  expect(inEnglish).toMatch(english);
  expect(inChinese).toMatch(chinese);
});

test('a lease read names the lease only if the leader had one', async () => {
  using run = await openCluster({
    script: '{ "cluster": { "servers": 3, "options": { "leaseDriftPermille": 100 } }, "script": [] }',
  });
  expect(captions(run, play(run, [900, { ...READ, mode: 'lease' }])).join()).toMatch(
    /relying on its lease.*凭 Leader 租约/,
  );
});

test('a new voter does not replace a learner that was removed', async () => {
  using run = await sandbox();
  play(run, [ADD_LEARNER, 300, { type: 'changeMembership', addLearner: 7 }, 300]);
  const removal: Action = { type: 'changeMembership', remove: 6 };
  const move = { step: run.frame().header.step, actions: [removal] };
  play(run, [removal, 300, { type: 'changeMembership', addVoter: 7 }, 300]);
  const [english] = captions(run, move);
  expect(english).not.toContain('replaced');
  expect(english).toMatch(/S6 [^.]*removed.*S7 [^.]*vot/);
});

test("a snapshot's sender stays the same when another server leads", async () => {
  using run = await sandbox();
  play(run, [WRITE, 200, ...on('snapshot', ...ALL), 100]);
  const change: Action = { type: 'changeMembership', voters: [1, 3, 4, 5, 6] };
  const move = { step: run.frame().header.step, actions: [change] };
  play(run, [ADD_LEARNER, 300, change, 900]);
  const [english, chinese] = captions(run, move);
  expect(english).toMatch(
    /S6\. S6 has replaced S2\. S\d is the new leader\. S2 no longer had [^.]* S6 got its snapshot\.$/,
  );
  expect(chinese).toContain('已被 S2 压缩');
});

test('a server whose pre-vote has failed is not said to wait for the leader', async () => {
  using run = await openCluster({ servers: 5, seed: 1, preset: 'production' });
  while (run.frame().header.step < 60) run.step();
  const move = play(run, on('timeout', 4));
  while (run.frame().header.step < 76) run.step();
  expect(captions(run, move).join()).toMatch(/S4’s pre-vote failed.*S4 的 PreVote 没有通过/);
});

test('a resumed leader does not lead servers that are in a later term', async () => {
  using run = await sandbox();
  play(run, on('pause', 2));
  while (run.frame().servers.filter(({ term }) => term > 1).length < 3) run.step();
  expect(captions(run, play(run, on('resume', 2))).join()).toMatch(
    /S2 still thinks it leads, but .* later election.*已进入新一轮选举/,
  );
});

test('in Figure 8 without its rule, only a write whose client was told is called confirmed', async () => {
  using run = await openCluster({ scenario: 'figure-8', rule: 'off' });
  run.runScript();
  const [english, chinese] = captions(run, { step: 1, actions: [HEAL] });
  expect(english).toContain('network. A guarantee is broken: servers have committed different entries');
  expect(chinese).toContain('提交了不同的条目');
});

testSample(seedsUpTo(sized({ ci: 6, full: 20 })))(
  'random moves with seed %i get one to three sentences',
  async (seed) => {
    using run = await sandbox(seed);
    const random = new Random(seed);
    if (seed % 2 === 0) play(run, [rule('majority', false)]);
    for (let count = 0; count < 60; count++) {
      const { violations } = run.frame().header;
      let move: UserMove;
      try {
        move = play(run, [randomSandboxAction(run, random), random.pick([1, 40, 400])]);
      } catch (error) {
        if (error instanceof RaftError) continue;
        throw error;
      }
      const [english = '', chinese] = captions(run, move);
      if (!english) continue;
      expect(english).toMatch(/^([^.]+\.){2,4}$/);
      expect(chinese).toMatch(/^([^。]+。){2,4}$/);
      expect(english + chinese).not.toMatch(/undefined|null|NaN| {2}|S0/);
      if (run.frame().header.violations > violations) expect(english).toMatch(/lost|lacks|stale|guarantee is broken/);
      if (seed % 2 === 0) expect(english).not.toMatch(/will be|may still/);
    }
  },
);
