// A text that is too long is refused before its lines are read.

import { expect, test, vi } from 'vitest';
import { en } from '../../i18n/en/index.js';
import { withPanelWords } from '../../i18n/index.js';
import { openFile } from '../../store/sources/files.js';
import { openSource } from '../../store/sources/source.js';
import { compile, record } from '../markdown/recorder.js';
import { attributesOf, blocksIn } from './page/blocks.js';

const attributesIn = (text: string, file: string) => blocksIn(text, file).blocks.map((one) => attributesOf(one, {}));

test.each(['crash S1\n', '\n'])('a million lines of %j are refused before the options are read', async (line) => {
  const text = `allow nonsense\n${line.repeat(1e6)}heal`;
  const tooLong = expect.objectContaining({ reason: 'textFormTooLong' });
  expect(() => attributesIn(text, 'a.raft')).toThrow(tooLong);
  await expect(record(text)).rejects.toEqual(tooLong);
});

test('each Windows line end of a long file stays one line end', () => {
  const { blocks } = blocksIn(`a${'\r\n'.repeat(20_000)}~~~raft\r\nheal\r\n~~~`, 'a.md');
  expect(blocks).toMatchObject([{ fence: 20_001, text: 'heal' }]);
});

test('Markdown and JSON do not count', async () => {
  const long = 'a'.repeat(30_000);
  expect(attributesIn(`${long}\n\n~~~raft\nelect S1\n~~~`, 'a.md')).toMatchObject([{ source: 'elect S1' }]);
  await expect(compile(`{ /* ${long} */ "cluster": { "servers": 3 } }`)).resolves.toMatchObject({
    cluster: { servers: 3 },
  });
});

test('a large JSON scenario is refused before it is parsed, wherever it comes from', async () => {
  const json = `{"cluster": {"servers": 3}, "script": [${'{},\n'.repeat(1_100_000)}{}]}`;
  const t = await withPanelWords(en);
  using parse = vi.spyOn(JSON, 'parse');
  expect(() => attributesIn(json, 'a.json')).toThrow('more than 4 MiB');
  const openFileOf = (text: string) => openFile(new File([text], 'a.json'), t);
  for (const open of [record, compile, openFileOf, (text: string) => openSource({ text })])
    await expect(open(json)).rejects.toThrow('more than 4 MiB');
  expect(parse.mock.calls.filter(([text]) => text.length >= json.length)).toHaveLength(0);
});
