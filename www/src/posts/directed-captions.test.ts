import { expect, onTestFinished, test } from 'vitest';
import { choicesFor, figureOf, withCaptions } from '../../app/embed-builder/choices.js';
import type { Cluster } from '../engine.js';
import type { Language } from '../i18n/index.js';
import { direct } from '../moves/staging/direct.js';
import { embedPageUrl } from '../state/embedding.js';
import { openCluster } from '../testing/open-cluster.js';
import { WRITE } from '../testing/sandbox-steps.js';

/** Each line is a press on a server, or a time to play. S2 leads at first. */
async function stage(lines: string): Promise<Cluster> {
  const run = await openCluster({ servers: 5, seed: 1, preset: 'paper' });
  onTestFinished(() => run.dispose());
  run.advance(500);
  for (const [kind, number] of lines.split('; ').map((line) => line.split(' '))) {
    const server = Number(number);
    if (kind === 'elect' || kind === 'replicate' || kind === 'splitVote') direct(run, { kind, server });
    else if (kind === 'crash' || kind === 'restart') run.act({ type: kind, server });
    else if (kind === 'write') run.act({ ...WRITE, server });
    else if (kind === 'isolate')
      run.act({ type: 'partition', groups: [[server], [1, 2, 3, 4, 5].filter((id) => id !== server)] });
    else if (kind === 'heal') run.act({ type: kind });
    else run.advance(Number(number));
  }
  return run;
}

const protocolEvents = (run: Cluster): string[] =>
  run.events({ limit: 100_000 }).flatMap(({ kind, text }) => (kind === 'acted' ? [] : text));

/** Also checks that the post's figure plays the same run. */
async function captionsOf(lines: string, language: Language = 'en'): Promise<string[]> {
  const run = await stage(lines);
  const page = new URL(embedPageUrl(await run.link(), new URL('https://example.org/')));
  const { choices } = await withCaptions(choicesFor(page), language);
  const played = await openCluster({ text: (await figureOf(choices, ''))?.script });
  onTestFinished(() => played.dispose());
  played.runScript();
  const events = protocolEvents(played);
  expect(events).toEqual(protocolEvents(run).slice(0, events.length));
  expect(played.log(1)).toEqual(run.log(1));
  return choices.annotations.captions.map(({ text }) => text);
}

const FIGURE_8 =
  'elect 1; replicate 2; crash 1; elect 5; replicate 5; crash 5; restart 1; elect 1; replicate 3; crash 1; restart 5; elect 5; restart 1; play 200';

test('Figure 8 has one caption for each press', async () => {
  expect(await captionsOf(FIGURE_8)).toMatchInlineSnapshot(`
    [
      "S2 leads, and reaches 5 of 5 servers.",
      "S2 hands over to S1, which wins term 2. S1 appends a no-op as entry 2.",
      "S1 replicates entry 2 only to S2. Entry 2 of term 2 is on 2 of 5 servers, too few to commit it.",
      "S1 crashes.",
      "S5 wins term 3 with votes from S3 and S4. It wins although S2 has a more up-to-date log and refuses to vote for it. S5 appends a no-op as entry 2.",
      "S5 stores entry 2, but its messages to the others are lost. Entry 2 of term 3 is on 1 of 5 servers, too few to commit it.",
      "S5 crashes.",
      "S1 restarts.",
      "S1 wins term 4 with votes from S2 and S4. S1 appends a no-op as entry 3.",
      "S1 replicates entries 2 and 3 only to S3. Entry 2 of term 2 is on 3 of 5 servers. S1 cannot commit an entry of an earlier term by counting its copies.",
      "S1 crashes.",
      "S5 restarts.",
      "S5 wins term 5 with votes from S2 and S4. It wins although S3 has a more up-to-date log and refuses to vote for it. S5 appends a no-op as entry 3.",
      "S1 restarts.",
      "S5 has overwritten entry 2 of term 2 on S1, S2 and S3, although a majority stored it.",
      "S5 leads, and S1, S2, S3 and S4 have the same log.",
    ]
  `);
});

test('so it has in Chinese', async () => {
  expect(await captionsOf(FIGURE_8, 'zh')).toMatchInlineSnapshot(`
    [
      "Leader 是 S2，5 个节点中有 5 个可用。",
      "S2 把领导权移交给 S1，后者在任期 2 当选。S1 追加一条 no-op，即条目 2。",
      "S1 只把条目 2 复制给了 S2。5 个节点中有 2 个存有任期 2 的条目 2，不足以提交。",
      "S1 宕机。",
      "S5 获得 S3、S4 的选票，当选任期 3 的 Leader。虽然 S2 的日志较新而拒绝投票，它仍获得了足够的选票。S5 追加一条 no-op，即条目 2。",
      "S5 保存了条目 2，但发给其他节点的消息都丢失了。5 个节点中有 1 个存有任期 3 的条目 2，不足以提交。",
      "S5 宕机。",
      "S1 重启。",
      "S1 获得 S2、S4 的选票，当选任期 4 的 Leader。S1 追加一条 no-op，即条目 3。",
      "S1 只把条目 2–3 复制给了 S3。5 个节点中有 3 个存有任期 2 的条目 2。S1 不能仅凭副本数就提交旧任期的条目。",
      "S1 宕机。",
      "S5 重启。",
      "S5 获得 S2、S4 的选票，当选任期 5 的 Leader。虽然 S3 的日志较新而拒绝投票，它仍获得了足够的选票。S5 追加一条 no-op，即条目 3。",
      "S1 重启。",
      "S5 覆盖了 S1、S2、S3 上任期 2 的条目 2，尽管它曾复制到多数派。",
      "Leader 是 S5，S1、S2、S3、S4 的日志与它一致。",
    ]
  `);
});

test('a deposed leader loses its write', async () => {
  expect(await captionsOf('isolate 2; write 2; elect 4; heal; play 200')).toMatchInlineSnapshot(`
    [
      "S2 leads, and reaches 5 of 5 servers.",
      "A partition cuts off S2.",
      "A client writes x = 1. 1 of 5 servers has a copy.",
      "S4 wins term 2 with votes from S1 and S5. S4 appends a no-op as entry 2. S2 still thinks it leads, but has no majority.",
      "The network heals.",
      "S2 learns of a higher term from S4, and steps down.",
      "x = 1 was never confirmed, and is overwritten.",
      "The write x = 1 fails.",
    ]
  `);
});

test('a stale candidate is refused', async () => {
  expect(
    await captionsOf('crash 5; write 2; play 100; crash 2; restart 5; elect 5; elect 3; play 200'),
  ).toMatchInlineSnapshot(`
    [
      "S2 leads, and reaches 5 of 5 servers.",
      "S5 crashes.",
      "A client writes x = 1.",
      "The write x = 1 is confirmed. 4 of 5 servers have a copy.",
      "S2 crashes.",
      "S5 restarts.",
      "S5 cannot win: S1, S3 and S4 have more up-to-date logs.",
      "S3 wins term 3 with votes from S1 and S4. S3 appends a no-op as entry 3.",
      "S3 leads, and S1, S4 and S5 have the same log.",
    ]
  `);
});

test('a staged split vote is told apart from the one that follows by chance', async () => {
  expect(await captionsOf('crash 2; splitVote; play 500')).toMatchInlineSnapshot(`
    [
      "S2 leads, and reaches 5 of 5 servers.",
      "S2 crashes.",
      "The vote splits 2–2 between S1 and S3, so nobody wins term 2.",
      "S1, S3 and S4 split the vote, and nobody won that election.",
      "S4 is the new leader.",
      "S4 leads, and S1, S3 and S5 have the same log.",
    ]
  `);
});
