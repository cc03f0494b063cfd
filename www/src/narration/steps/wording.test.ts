// The sentences of particular steps, in both languages.

import { expect, test } from 'vitest';
import { Random } from '../../../../course/challenges/exercises/random.js';
import { randomSandboxAction } from '../../../testing/random-actions.js';
import { testSample } from '../../../testing/sample.js';
import { PARTITION, type SandboxLine, sandboxAfter, WRITE } from '../../../testing/sandbox-steps.js';
import { eventsOfStep } from '../../analysis/events/step-events.js';
import { Cluster, type ClusterConfig, RaftError } from '../../engine.js';
import { en } from '../../i18n/en/index.js';
import { zh } from '../../i18n/zh/index.js';
import { describeStep } from './describe-step.js';

const sentences = (run: Cluster, step = run.frame().header.step): string[] =>
  [en, zh].map((t) => describeStep(run, step, t));
const allSentences = (run: Cluster): string =>
  Array.from({ length: run.frame().header.step }, (_, i) => sentences(run, i + 1).join('\n')).join('\n');

const READ: SandboxLine = { type: 'clientRead', client: 'A', key: 'x' };
const ADD: SandboxLine = { type: 'changeMembership', addLearner: 6 };
const PROMOTE: SandboxLine = { type: 'changeMembership', addVoter: 6 };
const SLOW: SandboxLine = { type: 'setLatency', minMs: 100, maxMs: 200 };

test.each<[string, string, SandboxLine[]]>([
  ['The network is partitioned: S1, S4, S5 | S2, S3.', '发生网络分区：S1、S4、S5 | S2、S3。', [PARTITION]],
  [
    'The network is partitioned: S1 | S2, S3 | S4, S5. No side has a majority.',
    '发生网络分区：S1 | S2、S3 | S4、S5。任何一侧都不构成多数派。',
    [PARTITION, { type: 'partition', groups: [[1], [2, 3, 4, 5, 6, 7, 8, 9]] }],
  ],
  [
    'S2 gets a read, and first sends heartbeats to check that it still leads.',
    'S2 收到读请求，先发心跳确认自己仍是 Leader。',
    [READ],
  ],
  ['Messages now take 100–200 ms on every link.', '所有链路的延迟变为 100–200 ms。', [SLOW]],
  ['Random packet loss is now off on every link.', '所有链路不再随机丢包。', [{ type: 'setLoss', permille: 0 }]],
  [
    'The link S1 → S2 now loses 30% of its messages.',
    '链路 S1 → S2 的丢包率变为 30%。',
    [{ type: 'setLoss', a: 1, b: 2, oneWay: true, permille: 300 }],
  ],
  [
    'Messages on the link S1 ↔ S2 are no longer held.',
    '链路 S1 ↔ S2 不再暂扣消息。',
    [{ type: 'holdLink', a: 1, b: 2 }, 40, { type: 'releaseLink', a: 1, b: 2 }],
  ],
  [
    'A write to S1’s disk now takes 20 ms.',
    'S1 的磁盘延迟变为 20 ms。',
    [{ type: 'setDiskLatency', server: 1, ms: 20 }],
  ],
  [
    'S1’s disk is wiped: it loses its term, its vote and its log.',
    'S1 的磁盘被清空，任期、投票记录和日志全部丢失。',
    [{ type: 'wipe', server: 1 }],
  ],
  ['A forced recovery makes S1 the only voter.', '强制恢复后，投票成员只剩 S1。', [{ type: 'force', servers: [1] }]],
  ['S1’s fsync is now reliable.', 'S1 的 fsync 恢复可靠。', [{ type: 'setDiskLies', server: 1, on: false }]],
  [
    'S2’s message to S1 is held.',
    'S2 发给 S1 的消息被暂扣。',
    [WRITE, { type: 'hold', message: { from: 2, to: 1, pick: 'newest' } }],
  ],
  [
    'The rule “Ignore RequestVote while a leader is known” is now off.',
    `规则“${zh.ruleName('voteStickiness')}”已关闭。`,
    [{ type: 'setRule', rule: 'voteStickiness', on: false }],
  ],
  [
    'S2 refuses to make S6 a voter: the learner does not answer.',
    'S2 拒绝把 S6 设为投票成员：这个 Learner 没有响应。',
    [ADD, 100, { type: 'crash', server: 6 }, 250, PROMOTE],
  ],
  [
    'S2 refuses to make S6 a voter: a new server must first catch up as a learner.',
    'S2 拒绝把 S6 设为投票成员：新节点要先作为 Learner 追上日志。',
    [PROMOTE],
  ],
])('%s', async (english, chinese, lines) => {
  using run = await sandboxAfter(lines);
  const { step } = run.frame().header;
  expect(sentences(run)).toEqual([english, chinese]);
  run.heal();
  run.step();
  expect(sentences(run, step)).toEqual([english, chinese]);
});

test('a late reply to a pre-vote is not from an earlier term', async () => {
  using run = await sandboxAfter([60, SLOW, 194], 'production');
  expect(sentences(run).join()).toMatch(/it is late, and answers an earlier pre-vote.*之前的预投票/);
});

test('a step that violates an invariant says so', async () => {
  using run = await sandboxAfter([{ type: 'setRule', rule: 'majority', on: false }, PARTITION, WRITE, 41]);
  expect(sentences(run).join()).toMatch(/2 of 5 voters\. This violates “.+”\..*这违反了“.*\p{Script=Han}.*”。/u);
});

test('only the reply to a heartbeat is called that', async () => {
  using idle = await sandboxAfter([60]);
  expect(allSentences(idle)).toContain('S2 gets S1’s reply to a heartbeat.\nS2 收到 S1 对心跳的响应。');
  expect(allSentences(idle)).not.toContain('nothing new');
  using run = await sandboxAfter([WRITE, { type: 'duplicate', message: { from: 2, to: 1, pick: 'newest' } }, 60]);
  expect(allSentences(run)).toContain('S2 gets S1’s reply, and learns nothing new about its log.');
});

test('a forced timeout says so if it breaks the promise behind a lease', async () => {
  const forced = async (options: NonNullable<ClusterConfig['options']>): Promise<string[]> => {
    using run = await Cluster.create({ servers: 3, seed: 1, options, network: { latencyMs: [1, 1] } });
    run.timeout(1);
    run.advance(20);
    // A restarted server keeps the promise that it may have made, from this moment.
    run.crash(1);
    run.restart(1);
    run.advance(50);
    run.act({ type: 'timeout', server: 1 });
    const { step } = run.frame().header;
    run.advance(0.5);
    return sentences(run, step);
  };
  const [english, chinese] = await forced({ leaseDriftPermille: 10 });
  expect(english).toMatch(
    /^S1 times out.* Its promise not to vote lasts 100 ms longer, so this election can make a lease read stale\.$/,
  );
  expect(chinese).toContain('在接下来的 100 ms 内不投票');
  expect((await forced({}))[0]).not.toContain('promise');
});

test('a missing key and a conflict in Chinese', async () => {
  using run = await sandboxAfter([READ, 50, PARTITION, WRITE, 150, { type: 'heal' }, 250]);
  const all = allSentences(run);
  expect(all).toContain('读取 x：不存在');
  expect(all).toMatch(/与 Leader S\d 的日志冲突/);
});

testSample([1, 2, 3, 4])('no action is worded as a command (seed %i)', async (seed) => {
  using run = await sandboxAfter([]);
  const random = new Random(seed);
  for (let i = 0; i < 300; i++) {
    const action = randomSandboxAction(run, random);
    try {
      run.act(action);
    } catch (error) {
      if (!(error instanceof RaftError) || error.code === 'internal') throw error;
      continue;
    }
    const [english, chinese] = sentences(run);
    expect(english).toMatch(/^(S\d|The |An? |Every |Enough |Only |Client |Messages? |Random )/);
    expect(`${english} ${chinese}`).not.toMatch(/undefined|null|NaN|S0|^A message/);
    const commands = eventsOfStep(run, run.frame().header.step).filter(({ kind }) => kind === 'acted');
    if (!('client' in action)) expect(commands.map((event) => `${zh.happened(event)}。`)).not.toContain(chinese);
    run.advance(random.pick([0, 5, 40]));
  }
});
