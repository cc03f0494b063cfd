// Generated captions name a lease, a retry and a duplicate.

import { expect, test } from 'vitest';
import { openCluster } from '../../../testing/open-cluster.js';
import { captionsOf } from '../../../testing/staged-posts.js';
import { leaderOf } from '../../analysis/index.js';
import { Cluster } from '../../engine.js';
import type { Language } from '../../util/language.js';

const textOf = async (run: Cluster, language?: Language): Promise<string> =>
  (await captionsOf(run, language)).map(({ text }) => text).join(' ');

test.for([
  [true, /recognised the retry as a duplicate, and skipped it/, /没有再执行/],
  [false, /did not recognise the retry as a duplicate, and executed it again/, /又执行了一次/],
] as const)('a retry, with sessions: %s', async ([clientSessions, english, chinese]) => {
  using run = await Cluster.create({ servers: 3, seed: 1, rules: { clientSessions } });
  run.advance(600);
  const server = Number(leaderOf(run.frame())?.id);
  run.act({ type: 'clientWrite', client: 'a', key: 'x', value: '1' });
  run.act({ type: 'crash', server });
  run.advance(1_000);
  run.act({ type: 'clientRetry', client: 'a' });
  run.advance(200);
  const text = await textOf(run);
  expect(text).toContain('A client retries the write x = 1.');
  expect(text).toContain('The retry of the write x = 1 is confirmed.');
  expect(text).toMatch(english);
  expect(await textOf(run, 'zh')).toMatch(chinese);
});

test('a lease read', async () => {
  using run = await Cluster.create({ servers: 3, seed: 1, options: { leaseDriftPermille: 50 } });
  run.advance(600);
  run.act({ type: 'clientRead', client: 'a', key: 'x', mode: 'lease' });
  run.advance(100);
  expect(await textOf(run)).toContain('relying on its lease');
});

/** The generated captions of a text whose lines are separated by ` / `. */
async function captionsOfText(text: string, language?: Language): Promise<string> {
  using run = await openCluster({ script: `servers 3 / elect S1 / ${text}`.replaceAll(' / ', '\n') });
  run.runScript();
  return await textOf(run, language);
}

test('a retry that a follower refuses is not told as sent to the old leader', async () => {
  const text = await captionsOfText('isolate S1 / append x += a / elect S2 / retry to S1 / retry to S3');
  expect(text).toContain('The retry of the request to append a to x is refused. S3 was not the leader.');
  expect(text.match(/retries the request to append a to x at the old leader/g)).toHaveLength(1);
});

test.for([
  ['S3', 'isolate S3'],
  ['S3', 'disk S3 2s'],
  ['S1', 'isolate S1 / elect S2'],
])('a session read from %s after "%s" waits for entries, and not for a majority', async ([server, fault]) => {
  const lines = `write x = 1 / ${fault} / write x = 2 to ${server === 'S1' ? 'S2' : 'S1'} / read x from ${server} session`;
  const text = await captionsOfText(lines);
  expect(text).toContain(
    `is waiting, because ${server} has not applied all the entries that this client has already seen.`,
  );
  expect(text.slice(text.indexOf('A client reads x'))).not.toMatch(/reaches only/);
  expect(await captionsOfText(lines, 'zh')).toContain(`${server} 还没应用完这个客户端已经见过的条目`);
});

test('a retry that is executed again after its client has given up', async () => {
  const text = await captionsOfText('rule client-sessions off / disk S2 S3 900ms / append x += a / retry / wait 3s');
  expect(text.match(/executed it again/g)).toHaveLength(1);
});
