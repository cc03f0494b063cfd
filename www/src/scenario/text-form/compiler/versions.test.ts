// @module-tag basic

import { expect, test } from 'vitest';
import { failureOf } from '../../../engine/error.js';
import { Cluster, type Scenario } from '../../../engine.js';
import { chineseError } from '../../../i18n/zh/errors.js';
import { compile } from '../../../publish/markdown/recorder.js';
import { LATEST_VERSION } from './versions.js';

const failureIn = (text: string) => compile(text).then(() => expect.unreachable(), failureOf);

test('a text has the latest version, and JSON has version 3, unless it names another', async () => {
  expect(await compile('elect S1')).toMatchObject({ version: LATEST_VERSION });
  expect(await compile('{ "cluster": { "servers": 3 } }')).toMatchObject({ version: 3 });
  for (let version = 2; version <= LATEST_VERSION; version++)
    expect(await compile(`elect S1\nversion ${version}`)).toMatchObject({ version });
  await expect(compile('elect S1\nversion 1')).rejects.toThrow('line 2: "1" is not a whole number from 2 to');
});

test('a server that lacks a committed write cannot be elected, and the error names the line that allows another winner', async () => {
  const text = 'servers 3\nelect S1\nisolate S3\nwrite x = 1\ncrash S1\nheal\nwait 2s\nelect S3';
  const failure = await failureIn(text);
  expect(failure).toMatchObject({ reason: 'cannotWin', details: { line: 8 } });
  for (const message of [failure.message, chineseError(failure)]) expect(message).toContain('"version 2"');
  expect(await compile(`version 2\n${text}`)).toMatchObject({ version: 2 });
});

test.for([
  ['crash S1 S2 S3\nwait for leader', false],
  ['version 5\nisolate S1\nelect S1', false],
  ['crash S1\nelect S1', false],
] as const)('the error of %j mentions version 2: %s', async ([text, isMentioned]) => {
  const failure = await failureIn(text);
  for (const message of [failure.message, chineseError(failure)])
    expect(message.includes('version 2')).toBe(isMentioned);
});

test('a reader who slows every disk of a text still gets a leader', async () => {
  const scenario = (await compile('servers 3\ntimeouts 150ms 300ms')) as Scenario;
  using cluster = await Cluster.fromScenario({ ...scenario, script: [] });
  for (const server of [1, 2, 3]) cluster.act({ type: 'setDiskLatency', server, ms: 200 });
  expect(cluster.runUntil({ type: 'leader' }, { maxSteps: 5_000 }).held).toBe(true);
});

test('the latest version of a text is that of a new run', async () => {
  const cluster = await Cluster.create({ servers: 1 });
  expect(cluster.experiment.version).toBe(LATEST_VERSION);
  cluster.dispose();
});
