import { gzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { en } from '../../i18n/en/index.js';
import { withPanelWords } from '../../i18n/index.js';
import { zh } from '../../i18n/zh/index.js';
import { detectKind } from './file-kind.js';
import { openFile } from './files.js';

const SCENARIO = '{\n  "version": 5, "id": "x", "title": "X", "cluster": { "servers": 3 }, "script": []\n}';
const HISTORY = '{"process":0,"type":"invoke","f":"write","value":3}\n{"process":0,"type":"ok","f":"write","value":3}';
const FENCE = '```';

const open = async (name: string, contents: BlobPart, language = en) =>
  openFile(new File([contents], name), await withPanelWords(language));

test.for([
  ['gzip', gzipSync(HISTORY)],
  ['Windows-1252', Buffer.from('elect S1\n> A eleição', 'latin1')],
] as const)('a file in %s is refused, with the remedy', async ([, bytes]) => {
  await expect(open('story', bytes)).rejects.toThrow(/story.*save it as UTF-8, or decompress it/);
  await expect(open('story', bytes, zh)).rejects.toThrow('请另存为 UTF-8');
});

test('a Jepsen log may have other bytes outside its operations, as on the command line', async () => {
  const log = (value: string) =>
    Buffer.from(
      `INFO jepsen.db - démarré\nINFO jepsen.util - 0 :invoke :write "${value}"\nINFO jepsen.util - 0 :ok :write "${value}"`,
      'latin1',
    );
  await expect(open('jepsen.log', log('e'))).resolves.toMatchObject({ history: { operations: [{ kind: 'put' }] } });
  await expect(open('jepsen.log', log('é'))).rejects.toThrow(/line 2.*save it as UTF-8/);
});

test.for([
  ['a.json', `${FENCE}json\n${SCENARIO}\n${FENCE}\n`],
  ['a.md', `Try this:\r\n\r\n~~~\r\n${SCENARIO}\r\n~~~\r\n`],
] as const)('the message about %s names its Markdown fence', async ([name, text]) => {
  await expect(open(name, text)).rejects.toThrow(`${name} has JSON inside a Markdown code fence`);
});

test('a history may have a fence, and a scenario may have one in a comment', () => {
  expect(detectKind('a.json', `${FENCE}json\n${HISTORY}\n${FENCE}`)).toEqual({ is: 'history' });
  expect(detectKind('a.json', `/*\n${FENCE}json\n{"a":1}\n${FENCE}\n*/${SCENARIO}`)).toEqual({ is: 'scenario' });
});
