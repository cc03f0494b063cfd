import { describe, expect, test } from 'vitest';
import { Random } from '../../../../course/challenges/exercises/random.js';
import { randomSandboxAction } from '../../../testing/random-actions.js';
import { openSandbox, play as playStore, runOf, stepOf } from '../../../testing/sandbox-store.js';
import { sized } from '../../../testing/sized.js';
import { PRESETS, SPARES } from '../../analysis/cluster/presets.js';
import { leaderOf } from '../../analysis/index.js';
import { type Action, Cluster, RaftError } from '../../engine.js';
import { en } from '../../i18n/en/index.js';
import type { Strings } from '../../i18n/index.js';
import { zh } from '../../i18n/zh/index.js';
import { COMMANDS } from '../../store/commands/handlers.js';
import { AutomaticRequests } from '../../store/live/automatic-requests.js';
import { ActionFeed } from './action-feed.js';

async function start(seed = 1) {
  const run = await Cluster.create({ servers: 5, spares: 2, seed });
  run.advance(1_000);
  return { run, feed: new ActionFeed(run) };
}

function told(feed: ActionFeed, t: Strings = en) {
  for (const row of feed.rows()) feed.tell(row, t);
  return feed.rows().map((row) => row.told?.move);
}

/** The rows in the order of their actions. */
function transcript(feed: ActionFeed, t: Strings = en): string[] {
  told(feed, t);
  return feed
    .rows()
    .map((row) => `${row.told?.move} ${row.told?.result}`.trim())
    .reverse();
}

test("the script's actions are not listed as the user's", async () => {
  const script = [
    { atMs: 1_000, do: crash(1) },
    { atMs: 1_200, do: restart(1) },
  ];
  const scenario = { version: 5, id: 'own', title: { en: 'Own' }, cluster: { servers: 3 }, script };
  const run = await Cluster.fromScenario(JSON.stringify(scenario));
  run.advance(1_100);
  run.act(crash(2));
  run.advance(500);
  expect(run.linesCarriedOut()).toBe(script.length);
  expect(told(new ActionFeed(run))).toEqual(['You crashed S2.']);
});

/** An action, or milliseconds to wait. */
type Line = Action | number;
const write = (value: string, more = {}): Action => ({ type: 'clientWrite', client: 'A', key: 'x', value, ...more });
const read = (more = {}): Action => ({ type: 'clientRead', client: 'B', key: 'x', ...more });
const crash = (server: number): Action => ({ type: 'crash', server });
const restart = (server: number): Action => ({ type: 'restart', server });
const partition: Action = {
  type: 'partition',
  groups: [
    [1, 2],
    [3, 4, 5],
  ],
};
const heal: Action = { type: 'heal' };

/** Both transcripts of a Sandbox in which S2 leads. The English list is open all the time, and the Chinese one opens at the end. */
async function play(...lines: Line[]): Promise<string[]> {
  const run = await Cluster.create({ servers: 5, seed: 1, rules: PRESETS.paper, spares: SPARES });
  run.advance(500);
  const feed = new ActionFeed(run);
  for (const line of lines) {
    if (typeof line === 'number') run.advance(line);
    else run.act(line);
    told(feed);
  }
  const rows = [...transcript(feed), ...transcript(new ActionFeed(run), zh)];
  run.dispose();
  return rows;
}

describe('an outcome that came after a later action says so', () => {
  test('a restart restores the majority', async () => {
    expect(await play(crash(1), crash(3), crash(4), write('3'), 50, restart(1), 500)).toMatchInlineSnapshot(`
      [
        "You crashed S1. S2 still leads, and reaches 4 of 5 servers.",
        "You crashed S3. S2 still leads, and reaches 3 of 5 servers.",
        "You crashed S4. Only 2 of 5 servers are up, and 3 are needed for a majority.",
        "Write x = 3: confirmed. The answer came only after your next action. 3 of 5 servers have a copy.",
        "You restarted S1. S1 follows S2, and has a copy of its whole log.",
        "你让 S1 宕机了。 S2 仍是 Leader，5 个节点中有 4 个可用。",
        "你让 S3 宕机了。 S2 仍是 Leader，5 个节点中有 3 个可用。",
        "你让 S4 宕机了。 5 个节点中只有 2 个在运行，多数派需要 3 个。",
        "写入 x = 3：已确认。 响应在你的下一个操作之后才返回。5 个节点中有 3 个保存了副本。",
        "你重启了 S1。 S1 跟随 S2，已有完整的日志副本。",
      ]
    `);
  });

  test('a quick Heal', async () => {
    expect(await play(partition, write('1'), 20, heal, 500)).toMatchInlineSnapshot(`
      [
        "You cut off S1 and S2. The others wait for a heartbeat.",
        "Write x = 1: confirmed. The answer came only after your next action. 5 of 5 servers have a copy.",
        "You healed the network. S2 still leads, and reaches 5 of 5 servers.",
        "你隔离了 S1、S2。 其他节点还在等心跳。",
        "写入 x = 1：已确认。 响应在你的下一个操作之后才返回。5 个节点中有 5 个保存了副本。",
        "你恢复了网络。 S2 仍是 Leader，5 个节点中有 5 个可用。",
      ]
    `);
  });

  test('a read overlaps a write', async () => {
    expect(await play(write('1'), 200, write('2'), read(), 200)).toMatchInlineSnapshot(`
      [
        "Write x = 1: confirmed. 5 of 5 servers have a copy.",
        "Write x = 2: confirmed. The answer came only after your next action. 5 of 5 servers have a copy.",
        "Read x: 1. S2 first checked that it still leads, and then answered.",
        "写入 x = 1：已确认。 5 个节点中有 5 个保存了副本。",
        "写入 x = 2：已确认。 响应在你的下一个操作之后才返回。5 个节点中有 5 个保存了副本。",
        "读取 x：1。 S2 先核实自己仍是 Leader，然后才响应。",
      ]
    `);
  });

  test('a write overlaps a read', async () => {
    const slow: Action = { type: 'pause', server: 2 };
    expect(
      await play(write('1'), 200, read(), write('2'), slow, 20, { type: 'resume', server: 2 }, 200),
    ).toMatchInlineSnapshot(`
      [
        "Write x = 1: confirmed. 5 of 5 servers have a copy.",
        "Read x: 1. The answer came only after your next 3 actions. S2 first checked that it still leads, and then answered.",
        "Write x = 2: confirmed. The answer came only after your next 2 actions. 5 of 5 servers have a copy.",
        "You paused S2. The others wait for a heartbeat.",
        "You resumed S2. S2 still leads, and reaches 5 of 5 servers.",
        "写入 x = 1：已确认。 5 个节点中有 5 个保存了副本。",
        "读取 x：1。 响应在你接下来的 3 个操作之后才返回。S2 先核实自己仍是 Leader，然后才响应。",
        "写入 x = 2：已确认。 响应在你接下来的 2 个操作之后才返回。5 个节点中有 5 个保存了副本。",
        "你暂停了 S2。 其他节点还在等心跳。",
        "你让 S2 恢复了运行。 S2 仍是 Leader，5 个节点中有 5 个可用。",
      ]
    `);
  });

  test('the client gives up', async () => {
    expect(await play(crash(1), crash(3), crash(4), write('1'), 20, crash(5), 3_000)).toMatchInlineSnapshot(`
      [
        "You crashed S1. S2 still leads, and reaches 4 of 5 servers.",
        "You crashed S3. S2 still leads, and reaches 3 of 5 servers.",
        "You crashed S4. Only 2 of 5 servers are up, and 3 are needed for a majority.",
        "Write x = 1: no answer. The client gave up after your next action. Only 1 of 5 servers is up, and 3 are needed for a majority. It may still take effect.",
        "You crashed S5. Only 1 of 5 servers is up, and 3 are needed for a majority.",
        "你让 S1 宕机了。 S2 仍是 Leader，5 个节点中有 4 个可用。",
        "你让 S3 宕机了。 S2 仍是 Leader，5 个节点中有 3 个可用。",
        "你让 S4 宕机了。 5 个节点中只有 2 个在运行，多数派需要 3 个。",
        "写入 x = 1：没有响应。 客户端在你的下一个操作之后才放弃等待。5 个节点中只有 1 个在运行，多数派需要 3 个。它之后仍有可能生效。",
        "你让 S5 宕机了。 5 个节点中只有 1 个在运行，多数派需要 3 个。",
      ]
    `);
  });

  test('one of two leaders answers late', async () => {
    const both = [write('2', { client: 'B', server: 2 }), write('1', { server: 4 })];
    const elect: Action = { type: 'timeout', server: 4 };
    expect(await play(partition, 140, elect, 500, ...both, 100, heal, 500)).toMatchInlineSnapshot(`
      [
        "You cut off S1 and S2. The others wait for a heartbeat.",
        "You let the timer of S4 run out. S4 is the new leader. S2 still thinks it leads, but has no majority.",
        "Write x = 2: failed. The answer came only after your next 2 actions. x = 2 was never confirmed, and is overwritten.",
        "Write x = 1: confirmed. It went to S4, the leader of term 2. Three of five servers have a copy.",
        "You healed the network. S2 steps down. x = 2 was never confirmed, and is overwritten.",
        "你隔离了 S1、S2。 其他节点还在等心跳。",
        "你让 S4 的选举定时器超时了。 S4 成为新的 Leader。S2 仍以为自己是 Leader，但凑不齐多数派。",
        "写入 x = 2：失败。 响应在你接下来的 2 个操作之后才返回。x = 2 从未得到确认，已被覆盖。",
        "写入 x = 1：已确认。 请求发给了任期 2 的 Leader S4。5 个节点中有 3 个保存了副本。",
        "你恢复了网络。 S2 退位。x = 2 从未得到确认，已被覆盖。",
      ]
    `);
  });

  test('a request that still waits is described as it was before the next action', async () => {
    expect(await play(crash(1), crash(3), crash(4), write('3'), 20, restart(1))).toMatchInlineSnapshot(`
      [
        "You crashed S1. S2 still leads, and reaches 4 of 5 servers.",
        "You crashed S3. S2 still leads, and reaches 3 of 5 servers.",
        "You crashed S4. Only 2 of 5 servers are up, and 3 are needed for a majority.",
        "Write x = 3: sent. S2 reaches only a minority of the servers, so it cannot commit the write. 2 of 5 servers have a copy.",
        "You restarted S1. S1 has not heard from the leader, S2, yet.",
        "你让 S1 宕机了。 S2 仍是 Leader，5 个节点中有 4 个可用。",
        "你让 S3 宕机了。 S2 仍是 Leader，5 个节点中有 3 个可用。",
        "你让 S4 宕机了。 5 个节点中只有 2 个在运行，多数派需要 3 个。",
        "写入 x = 3：已发出。 S2 只能联系到少数节点，无法提交这次写入。5 个节点中有 2 个保存了副本。",
        "你重启了 S1。 S1 还没收到 Leader S2 的消息。",
      ]
    `);
  });
});

test('rows give no advice, and shorten keys and values wherever they stand', async () => {
  const [key, value] = ['Write'.repeat(6), `$&${'v'.repeat(30)}end`];
  const remove: Action = { type: 'changeMembership', remove: 5 };
  const cas: Action = { type: 'clientCas', client: 'A', key, value: '1', expected: `${value}?` };
  expect(
    await play(write(value, { key }), 200, read({ key }), 200, cas, 200, remove, 1_000, crash(1), crash(3), 50),
  ).toMatchInlineSnapshot(`
    [
      "Write WriteWriteW…eWriteWrite = $&vvvvvvvvv…vvvvvvvvend: confirmed. 5 of 5 servers have a copy.",
      "Read WriteWriteW…eWriteWrite: $&vvvvvvvvv…vvvvvvvvend. S2 first checked that it still leads, and then answered.",
      "Set WriteWriteW…eWriteWrite to 1 if it is $&vvvvvvvvv…vvvvvvvend?: nothing changed. The value of WriteWriteW…eWriteWrite was not $&vvvvvvvvv…vvvvvvvend?.",
      "You asked to remove S5. S5 is removed. S5 does not know that it was removed, and asks for votes. A write now needs 3 of 4 voters.",
      "You crashed S1. S2 still leads, and reaches 3 of 4 voters.",
      "You crashed S3. Only 2 of 4 voters are up, and 3 are needed for a majority.",
      "写入 WriteWriteW…eWriteWrite = $&vvvvvvvvv…vvvvvvvvend：已确认。 5 个节点中有 5 个保存了副本。",
      "读取 WriteWriteW…eWriteWrite：$&vvvvvvvvv…vvvvvvvvend。 S2 先核实自己仍是 Leader，然后才响应。",
      "若 WriteWriteW…eWriteWrite 为 $&vvvvvvvvv…vvvvvvvend? 则设为 1：未作修改。 WriteWriteW…eWriteWrite 当时的值不是 $&vvvvvvvvv…vvvvvvvend?。",
      "你请求移除 S5。 S5 已被移除。S5 不知道自己已被移除，还在请求投票。现在写入需要 4 个投票成员中的 3 个。",
      "你让 S1 宕机了。 S2 仍是 Leader，4 个投票成员中有 3 个可用。",
      "你让 S3 宕机了。 4 个投票成员中只有 2 个在运行，多数派需要 3 个。",
    ]
  `);
});

test('the count of later actions follows the rows when Replace joins its requests', async () => {
  const slow: Action = { type: 'setApplyLatency', server: 2, ms: 100 };
  const learner = (addLearner: number): Action => ({ type: 'changeMembership', addLearner });
  const replace: Action = { type: 'changeMembership', voters: [1, 2, 3, 6, 7] };
  const lines = [slow, write('1'), learner(6), 50, learner(7), 200];
  expect(await play(...lines)).toContainEqual(expect.stringMatching(/^Write.* after your next 2 actions\./));
  expect(await play(...lines, replace)).toContainEqual(expect.stringMatching(/^Write.* after your next action\./));
});

const SEEDS = Array.from({ length: sized({ ci: 4, full: 30 }) }, (_, i) => i + 1);

test.each(SEEDS)('seed %i: the rows are the same, whenever the list is opened', async (seed) => {
  const { run, feed } = await start(seed);
  const [random, t] = [new Random(seed), seed % 2 ? en : zh];
  for (let i = 0; i < 25; i++) {
    try {
      run.act(randomSandboxAction(run, random));
    } catch (error) {
      if (!(error instanceof RaftError) || error.code === 'panic') throw error;
    }
    run.advance(random.pick([0, 20, 300]));
    if (i % 3 === 0) told(feed, t);
  }
  const rows = transcript(feed, t);
  expect(rows.length).toBeGreaterThan(15);
  expect(rows.join(' ')).not.toMatch(/undefined|NaN/);
  expect(rows).toEqual(transcript(new ActionFeed(run), t));
  run.dispose();
});

test.each(SEEDS)('seed %i: the rows suggest neither a commit without a majority nor a stale read', async (seed) => {
  const { run, feed } = await start(seed);
  const random = new Random(seed);
  for (let i = 1; i <= 60; i++) {
    const server = random.pick([1, 2, 3, 4, 5]);
    const requests = [write(`${i}`, { client: `c${i}` }), read({ client: `c${i}` })];
    const isDown = run.inspect(server).status === 'crashed';
    run.act(isDown ? restart(server) : random.pick([...requests, ...requests, crash(server), partition, heal, heal]));
    run.advance(random.pick([0, 5, 20, 400]));
  }
  // What a user can tell from the list: a request begins at its row, and ends after the actions that the row counts.
  const rows = transcript(feed).map((text, begin) => {
    const late = /after your next (\d*) ?action/.exec(text);
    const [, written] = /^Write x = (\d+)/.exec(text) ?? [];
    const end = begin + (late ? Number(late[1] || 1) : 0);
    return { text, begin, end, written, isConfirmed: text.includes(': confirmed.') };
  });
  const confirmed = rows.filter(({ isConfirmed }) => isConfirmed);
  expect(confirmed.length).toBeGreaterThan(0);
  for (const { text, begin, end } of confirmed) {
    expect(text).toMatch(/[345] of 5 servers have a copy/);
    if (begin === end) expect(rows[begin - 1]?.text ?? '').not.toMatch(/are needed for a majority/);
  }
  for (const { text, begin, end } of rows) {
    const [, value] = /^Read x: (\d+|no value)\./.exec(text) ?? [];
    if (!value) continue;
    const source = rows.find(({ written }) => written === value);
    const sourceEnd = source ? (source.isConfirmed ? source.end : rows.length) : -1;
    expect(source?.begin ?? 0, text).toBeLessThanOrEqual(end);
    expect(
      confirmed.filter((one) => sourceEnd < one.begin && one.end < begin),
      text,
    ).toEqual([]);
    expect(text).not.toContain('stale');
  }
  run.dispose();
});

test.each([
  [{ voters: [1, 2, 3, 4, 5, 6], joint: false }, /add S6\./],
  [{ voters: [1, 2, 3, 6, 7], joint: true }, /replace S4 and S5 with S6 and S7/],
])(
  'without a note, a change to %j is one row, also with a write in between, and Auto traffic has none',
  async (goal, text) => {
    const { run, feed } = await start();
    const automatic = new AutomaticRequests();
    for (let i = 0; i < 60; i++) {
      automatic.act(run, true, goal);
      if (i === 0) run.client('A').put('y', 'v'.repeat(200));
      run.advance(20);
    }
    expect(told(feed)).toEqual([expect.stringMatching(/^Write y = v+…v+: confirmed/), expect.stringMatching(text)]);
  },
);

test('each press has its row at the step before its note, also without a leader', async () => {
  const store = await openSandbox();
  const steps: number[] = [];
  for (const press of [
    () => COMMANDS.act(store, crash(leaderOf(runOf(store).frame())?.id ?? 0)),
    () => COMMANDS.addServer(store, undefined),
    () => COMMANDS.membership(store, null),
    () => COMMANDS.addServer(store, undefined),
    () => COMMANDS.addServer(store, undefined),
  ]) {
    steps.unshift(stepOf(store));
    press();
  }
  expect(playStore(store, 2_000).voters).toHaveLength(7);
  const feed = new ActionFeed(runOf(store));
  expect(feed.rows().map(({ move }) => move.step)).toEqual(steps);
  expect(told(feed).slice(0, -1)).toEqual([
    'You asked to add S7.',
    'You asked to add S6.',
    'You asked to stop the membership change.',
    'You asked to add S6.',
  ]);
  expect(told(new ActionFeed(runOf(store)), zh)[2]).toBe('你请求停止成员变更。');
});

test('the rows are those of the whole current branch, and reading them does not move the run', async () => {
  const { run, feed } = await start();
  const { step } = run.frame().header;
  run.crash(1);
  run.seek(step);
  expect(told(feed)).toEqual(['You crashed S1.']);
  expect(run.frame().header.step).toBe(step);
  run.crash(2);
  expect(told(feed)).toEqual(['You crashed S2.']);
  run.switchBranch(0);
  expect(told(feed)).toEqual(['You crashed S1.']);
});

test('a reader keeps its step while it reads another', async () => {
  const { run } = await start();
  const reader = run.at(50);
  const hash = reader.traceHash();
  expect(reader.at(10).frame().header.step).toBe(10);
  expect(reader.traceHash()).toBe(hash);
});
