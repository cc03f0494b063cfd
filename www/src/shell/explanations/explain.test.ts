// The explanations, against what the engine says and does. `; ` separates the lines of a text.

import { expect, test } from 'vitest';
import { MEMBERSHIP_SCENES, textOf } from '../../../testing/membership-scenes.js';
import { openCluster } from '../../../testing/open-cluster.js';
import { isSpare, KIND_NAMES } from '../../analysis/index.js';
import { ROLE, STATUS } from '../../engine/frame.js';
import type { Run } from '../../engine/run.js';
import { en } from '../../i18n/en/index.js';
import { withNames } from '../../i18n/named.js';
import { zh } from '../../i18n/zh/index.js';
import { record } from '../../publish/markdown/recorder.js';
import { RecordedRun } from '../../scenario/recorded/recorded-run.js';
import { type DrawnCell, type Explanation, explainCell, explainMessage, explainTimer } from './explain.js';

const said = (explanation: Explanation | null) => explanation && `${explanation.heading} | ${explanation.text}`;

async function runOf(scene: string) {
  const cluster = await openCluster({ script: textOf(scene) });
  while (cluster.linesCarriedOut() < (cluster.experiment.script?.length ?? 0)) cluster.step();
  return cluster;
}

/** What is said about each message and each timer of the run's steps. */
function everything(run: Run, lastStep: number, t = en): Set<string | null> {
  const texts = new Set<string | null>();
  for (let step = 1; step <= lastStep; step++) {
    run.seek(step);
    const { messages, header, servers } = run.frame();
    for (const { id } of messages.slice(0, header.messages)) texts.add(said(explainMessage(run, id, t)));
    for (const { id } of servers.filter((server) => !isSpare(server))) texts.add(said(explainTimer(run, id, t)));
  }
  return texts;
}

const SCENES: [string, string[]][] = [
  [
    'servers 3; elect S1; write x = 1; wait for heartbeat; read x from S2; transfer S3',
    [
      'RequestVote | S1 asks S2 for its vote in term 1.',
      'RequestVoteReply | S2 votes for S1.',
      'AppendEntries | S1 sends log entry 2 to S3.',
      'AppendEntriesReply | S3 tells S1 that it has the log up to entry 2.',
      'Heartbeat (an empty AppendEntries) | S1 tells S2 that it is the leader of term 1.',
      'ReadIndex | S2 asks S1 which entries it must apply before it serves a read.',
      'ReadIndexReply | S1 tells S2 to apply the log up to entry 2 before it serves the read.',
      'TimeoutNow | S1 tells S3 to start an election now, to take over as leader.',
    ],
  ],
  [
    'servers 3; rule pre-vote on; elect S1; timeout S3; wait 100ms',
    [
      'PreVote | S1 asks whether S2 would vote for it in term 1.',
      'PreVoteReply | S2 would vote for S1.',
      'PreVoteReply | S2 would not vote for S3.',
    ],
  ],
  [
    'servers 3; elect S1; crash S3; write x = 1; write x = 2; crash S1; restart S3; timeout S3; wait 100ms; elect S2; wait 200ms',
    [
      'RequestVoteReply | S2 refuses to vote for S3.',
      'AppendEntriesReply | S3 rejects S2’s request, because its own log is behind or differs.',
      'AppendEntries | S2 sends log entries 2 to 4 to S3.',
      'S3 | It has crashed, so no timer runs.',
    ],
  ],
  [
    'servers 3; elect S1; write x = 1; hold AppendEntries to S2; isolate S1; elect S2; heal; deliver AppendEntries from S1 to S2; wait 100ms',
    [
      'Heartbeat (an empty AppendEntries) | S1 tells S2 that it is the leader of term 1. The network is holding it back.',
      'AppendEntriesReply | S2 is in term 2, and rejects S1’s request.',
    ],
  ],
  [
    'servers 3; elect S1; crash S3; write x = 1; write x = 2; snapshot S1; restart S3; wait 500ms; pause S2',
    [
      'InstallSnapshot | S1 is sending S3 a snapshot, which replaces the log up to entry 3.',
      'InstallSnapshotReply | S3 tells S1 that it has the log up to entry 3.',
      'S2 | It is paused, so it handles no timeout until it resumes.',
    ],
  ],
];

test.each(SCENES)('the messages of %j, which a recorded figure explains alike', async (scene, expected) => {
  using cluster = await runOf(scene);
  const { step } = cluster.frame().header;
  const texts = everything(cluster, step);
  expect([...texts]).toEqual(expect.arrayContaining(expected));
  const recorded = RecordedRun.parse((await record(textOf(scene))).recording);
  const withoutTimes = (all: Set<string | null>) => new Set([...all].map((text) => text?.replace(/\d+ ms/, '')));
  expect(withoutTimes(everything(recorded, step))).toEqual(withoutTimes(texts));
});

test('the scenes have every kind of message', () => {
  const headings = SCENES.flatMap(([, texts]) => texts.map((text) => text.split(' | ')[0]));
  expect(headings).toEqual(expect.arrayContaining([...KIND_NAMES]));
});

test.each([...MEMBERSHIP_SCENES, 'servers 3; elect S1; demote S3 nowait; wait for replication on S3'])(
  'in %j, a server campaigns when its timer runs out, unless it is said to be no voter',
  async (scene) => {
    using cluster = await runOf(scene);
    const { servers } = cluster.frame();
    const followers = servers
      .filter((server) => server.status === STATUS.up && server.role === ROLE.follower && !isSpare(server))
      .map(({ id }) => ({ id, text: said(explainTimer(cluster, id, en)) ?? '' }))
      .map(({ id, text }) => ({ id, ms: Number(/(\d+) ms/.exec(text)?.[1]), campaigns: /become leader/.test(text) }));
    const start = cluster.frame().header.timeMs;
    cluster.act({ type: 'partition', groups: servers.map(({ id }) => [id]) });
    const campaigns = (id: number) => cluster.frame().servers[id - 1]?.role !== ROLE.follower;
    for (const { id, ms, campaigns: isExpected } of followers.sort((a, b) => a.ms - b.ms)) {
      cluster.advanceTo(start + ms);
      expect(campaigns(id), `S${id}`).toBe(isExpected);
    }
  },
);

const cell = (server: number, index: number, looks = '', more: Partial<DrawnCell> = {}): DrawnCell => ({
  server,
  index,
  is: (look) => looks.includes(look),
  overwritten: undefined,
  marks: [],
  ...more,
});

test('an entry says what it holds, and whether it is committed', async () => {
  using run = await runOf('servers 3; elect S1; write x = 1; isolate S1; write x = 2; elect S2');
  const explain = (drawn: DrawnCell) => said(explainCell(run, drawn, en));
  expect(explain(cell(1, 1, 'committed'))).toBe(
    'Entry 1 of S1, from term 1 | A no-op: the empty entry that a new leader adds first. It is committed, so S1 may apply it.',
  );
  expect(explain(cell(1, 3, 'conflict'))).toBe(
    'Entry 3 of S1, from term 1 | A client’s command: x=2. It is not committed. S2’s log does not have it.',
  );
  expect(explain(cell(1, 3, 'committed'))).toContain('but S1 does not know that yet');
  expect(explain(cell(1, 4))).toBeNull();
  expect(explain(cell(1, 4, '', { marks: ['next'], overwritten: 'committed' }))).toBe(
    'S1 has no entry 4 | A committed entry here was overwritten. N: nextIndex at the leader.',
  );
});

test('changes of membership and snapshots are explained', async () => {
  using run = await runOf('servers 3; elect S1; add S4; change S1 S2 S4; snapshot S2');
  const texts = [2, 3, 4, 5].map((index) => explainCell(run, cell(1, index), en)?.text.split('. ')[0]);
  expect(texts).toEqual([
    'A membership change: learner S4',
    'A membership change: voter S4',
    'A membership change begins: the old and the new voters decide together',
    'A membership change ends: only the new voters decide',
  ]);
  expect(said(explainCell(run, cell(2, 1), en))).toMatch(
    new RegExp(`^Snapshot of S2 .* up to entry ${run.frame().servers[1]?.lastIncludedIndex}\\.$`),
  );
});

test('servers have the names that the author gave them, and a command stays as written', async () => {
  using run = await runOf('servers 3; elect S1; write S2 = <b>');
  const t = withNames(zh, () => ({ names: ['北京', 'S1', '广州'] }));
  expect(said(explainCell(run, cell(1, 2, 'committed'), t))).toBe(
    '北京 的日志条目 2，写于任期 1 | 客户端的命令：S2=<b>。已提交，北京 可以应用它。',
  );
  expect([...everything(run, run.frame().header.step, t)]).toContain(
    'RequestVote | 北京 请求 S1 在任期 1 投票给自己。',
  );
});
