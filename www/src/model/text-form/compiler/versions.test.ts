import { expect, test } from 'vitest';
import { Cluster } from '../../../engine.js';
import { compile } from '../../../publish/markdown/recorder.js';
import { LATEST_VERSION } from './versions.js';

test('a text or JSON in place has version 3 unless it names another', async () => {
  expect(await compile('elect S1')).toMatchObject({ version: 3 });
  expect(await compile('{ "cluster": { "servers": 3 } }')).toMatchObject({ version: 3 });
  for (let version = 2; version <= LATEST_VERSION; version++)
    expect(await compile(`elect S1\nversion ${version}`)).toMatchObject({ version });
  await expect(compile('elect S1\nversion 1')).rejects.toThrow('line 2: "1" is not a whole number from 2 to');
});

test('a text that fails only as version 3 has version 2, and other errors stay', async () => {
  const text = 'servers 3\nelect S1\nisolate S3\nwrite x = 1\ncrash S1\nheal\nwait 2s\nelect S3';
  expect(await compile(text)).toMatchObject({ version: 2 });
  await expect(compile(`${text}\nappend later`)).rejects.toThrow('line 8: S3 cannot win');
  await expect(compile('crash S1\nelect S1')).rejects.toThrow('line 2: S1 is crashed');
});

test('the latest version of a text is that of a new run', async () => {
  const cluster = await Cluster.create({ servers: 1 });
  expect(cluster.experiment.version).toBe(LATEST_VERSION);
  cluster.dispose();
});
