// Runs in which the obvious caption would be false or would mislead.

import { expect, test } from 'vitest';
import { type Staging, textsOf } from '../../../testing/staged-posts.js';

/** The patterns apply to all captions, joined by `|`. `never` applies to both languages. */
type Case = Staging & { en: RegExp; zh: RegExp; never?: RegExp };

const STALE_READS = 'play 100; noReadIndex; isolate 2; play 600; write; play 100; read 2; read 2';

const CASES: Record<string, Case> = {
  'a lost removal is told': {
    lines: 'play 100; isolate 2; remove 5; play 600; heal; play 500',
    en: /asked to remove S5.*change that S2 appended is lost\. S5 is still a voter/,
    zh: /请求移除 S5.*成员变更已丢失。S5 仍是投票成员/,
  },
  'a learner whose entry is lost does not join': {
    lines: 'play 100; isolate 2; learner 6; play 600; heal; play 500',
    en: /asked to add S6.*change that S2 appended is lost/,
    zh: /请求把 S6 添加为 Learner.*成员变更已丢失/,
    never: /joins|加入/,
  },
  'a learner whose entry is delayed joins when it is committed': {
    lines: 'play 100; isolate 2; learner 6; play 20; heal; play 300',
    en: /asked to add S6.*heals.*S6 joins as a learner/,
    zh: /请求把 S6 添加为 Learner.*网络恢复.*S6 以 Learner 身份加入/,
    never: /is lost|丢失/,
  },
  'a snapshot is sent for unconfirmed entries': {
    step: 15,
    lines: 'snapshot 2; play 200',
    en: /entries that S1 has not confirmed/,
    zh: /S1 尚未确认的条目/,
    never: /lacks|缺少/,
  },
  'writes that wait for different causes get none': {
    lines: 'play 100; write; play 21; write; play 4',
    en: /x = 1 and x = 2 are still waiting\./,
    zh: /x = 1、x = 2 仍在等待响应。/,
  },
  'a clock jump fires the election timer, once': {
    lines: 'play 100; jump 1 1000',
    en: /\|S1’s clock jumps forward by [^.]*\. S1 times out early, and starts an election for term 2\.$/,
    zh: /\|S1 的时钟向前跳变了[^。]*。S1 提前超时，发起任期 2 的选举。$/,
  },
  'a clock jump makes a leader step down': {
    preset: 'production',
    lines: 'play 300; jump 2 1000',
    en: /The jump makes S2 step down\. S2 times out early/,
    zh: /时钟跳变导致 S2 退位。S2 提前超时，发起预投票/,
    never: /heartbeat|心跳/,
  },
  'a flapping link only delays a leader': {
    lines: 'crash 1; crash 4; flap 2 3; play 120; write; play 400',
    en: /confirms the write.*only while a flapping link is up/,
    zh: /确认写入.*只有抖动的链路连通时/,
    never: /unavailable|replace|不可用/,
  },
  'after a crash, the cluster lacks a new leader': {
    lines: 'play 100; crash 2; write',
    en: /refused\. There is no new leader yet/,
    zh: /被拒绝。目前还没有新的 Leader/,
    never: /no leader yet|还没有 Leader/,
  },
  'a paused leader is named': {
    lines: 'play 100; pause 2; write',
    en: /No leader is running\. S2 is paused/,
    zh: /没有正在运行的 Leader。S2 处于暂停状态/,
    never: /no leader yet|还没有 Leader/,
  },
  'crashes that are far apart have their own captions': {
    lines: 'crash 1; play 5000; crash 3',
    en: /\|S1 crashes.*\|S3 crashes/,
    zh: /\|S1 宕机.*\|S3 宕机/,
  },
  'an ending at the start of an election says that nobody leads': {
    lines: 'crash 2; nextCandidate',
    en: /starts an election[^|]*no new leader yet[^|]*$/,
    zh: /的选举[^|]*还没有新的 Leader[^|]*$/,
  },
  'an ending during an election says that nobody leads': {
    lines: 'crash 2; nextCandidate; play 15',
    en: /no new leader yet[^|]*for votes[^|]*$/,
    zh: /还没有新的 Leader[^|]*请求投票[^|]*$/,
  },
  'overlapping writes are told in order': {
    lines: 'play 100; write; write; play 15; write; play 25; crash 1; play 300',
    en: /Clients write x = 1 and x = 2.*A client writes x = 3/,
    zh: /客户端写入 x = 1、x = 2.*客户端写入 x = 3/,
  },
  'a healed network still loses messages': {
    lines: 'loseHalf; play 100; heal; play 50',
    en: /heals\. The network still loses 50%.*\|[^|]*still loses 50%[^|]*$/,
    zh: /网络恢复。网络的丢包率仍为 50%.*\|[^|]*仍为 50%[^|]*$/,
  },
  'joint consensus names its voters': {
    lines: 'play 100; learner 6; play 300; voters 2 3 4 5 6',
    en: /\(S1, S2, S3, S4 and S5\).*\(S2, S3, S4, S5 and S6\)/,
    zh: /（S1、S2、S3、S4、S5）.*（S2、S3、S4、S5、S6）/,
  },
  'paused servers are not down': {
    servers: 3,
    lines: 'pause 1; pause 2; pause 3; play 50',
    en: /No server is running/,
    zh: /所有节点都已停止运行/,
    never: /down|宕机/,
  },
  'a stale read comes before its violation': {
    lines: STALE_READS,
    en: /^(?:(?!guarantee).)*The read of x returns.*guarantee is broken/,
    zh: /^(?:(?!破坏).)*对 x 的读取返回.*破坏/,
  },
  'an ending at a move recalls a violation': {
    lines: `${STALE_READS}; play 50; heal; play 300; crash 1`,
    en: /S1 crashes[^|]*This run has broken a guarantee of Raft\.$/,
    zh: /S1 宕机[^|]*破坏了 Raft 的安全性。$/,
  },
  'a configuration counts before it is committed': {
    servers: 3,
    lines: 'crash 3; add 4; play 200; crash 4; write; play 100; remove 3; play 300',
    en: /must wait.*as soon as it is appended\. A commit now needs 2 of 3.*confirms the write.*S3 is removed/,
    zh: /请求只能等待.*一追加到日志就生效.*确认写入.*S3 被移出集群/,
  },
  'a leader that steps down without a successor leaves none': {
    servers: 3,
    lines: 'unstick; cut 1 2; play 2000',
    en: /steps down\. There is no new leader yet/,
    zh: /退位。目前还没有新的 Leader/,
  },
  'the log with a confirmed write is the winner’s': {
    servers: 3,
    lines: 'write; play 100; unstick; cut 1 2; play 300; write; play 2000',
    en: /(S\d) [^|.]*wins term[^|]*\1’s log has the confirmed write/,
    zh: /就在 S\d 的日志里/,
  },
  'a single server replicates nothing': {
    servers: 1,
    lines: 'play 100; write; play 100',
    en: /The write x = 1 is confirmed/,
    zh: /写入 x = 1 已确认/,
    never: /replicates|复制/,
  },
  'writes that simply succeed have one caption each': {
    lines: ['crash 1', 'restart 1', 'crash 3', 'restart 3'].map((move) => `write; play 100; ${move}`).join('; '),
    en: /(S2 replicates and confirms the write x = \d.*){4}/,
    zh: /(S2 把 x = \d 复制给 Follower，随后确认写入.*){4}/,
    never: /client|客户端/,
  },
  'two reads are “twice”': {
    lines: 'isolate 2; read 2; read 2; play 50',
    en: /read x twice/,
    zh: /共 2 次.*请求只能等待/,
  },
  'a refused pre-vote has the name that a step gives it': {
    servers: 3,
    preset: 'production',
    lines: 'play 300; cut 1 2; play 600',
    en: /pre-vote request/,
    zh: /发起预投票.*的预投票请求/,
    never: /PreVote/,
  },
  'an overwritten write fails': {
    lines: 'isolate 2; write 2; elect 4; heal; play 200',
    en: /never committed, and fails/,
    zh: /并未提交，因此失败/,
  },
};

test.for(Object.entries(CASES))('%s', async ([, { never, ...one }]) => {
  for (const language of ['en', 'zh'] as const) {
    const text = (await textsOf({ step: 30, ...one }, language)).join('|');
    expect.soft(text).toMatch(one[language]);
    if (never) expect.soft(text).not.toMatch(never);
  }
});
