// The columns and the legend of the logs in a post.

import { expect, test } from 'vitest';
import { placeLegend } from '../../../panels/logs/post/legend.js';
import { record } from '../../markdown/recorder.js';
import { stillAt } from '../../picture/picture.js';
import type { Block } from '../blocks.js';
import type { Scene } from '../view.js';
import { drawLogs, drawPosterLogs, figureLogs } from './logs.js';

const sceneOf = async (text: string) => stillAt(await record(`${text}\n> Look.`), 1, 'en').still.scenes[0] as Scene;
const logsOf = async (text: string, height = 220) => figureLogs(await sceneOf(text), 319, height, false);
const indexesOf = async (text: string) => (await logsOf(text)).logs.columns.map(({ index }) => index);
const textsOf = ({ marks }: Block) => marks.flatMap((mark) => (mark.kind === 'text' ? mark.text : []));
const writes = (count: number, key = 'x') => Array.from({ length: count }, (_, i) => `write ${key} = ${i}`).join('\n');
const LED = 'servers 3\nelect S1';
const LONG = `${LED}\n${writes(12)}`;
const DIVERGED = `${LED}\nisolate S1\nwrite y = 1 to S1\nelect S2`;

test.for([
  ['13 px', `${LED}\n${writes(3)}`, 220, { font: 13, lines: 1, isShort: false, isWhole: true }],
  ['11 px', `${LED}\n${writes(7)}`, 220, { font: 11, lines: 1, isShort: false, isWhole: true }],
  [
    'two lines',
    `${LED}\n${writes(3, 'balance').replaceAll('= ', '= 100')}`,
    220,
    { lines: 2, isShort: false, isWhole: true },
  ],
  ['short labels', `${LED}\nadd S4\nadd S5\nwrite x = 1`, 220, { isShort: true, isWhole: true }],
  ['a window', LONG, 220, { font: 11, isShort: false, isWhole: false }],
  ['one line in low rows', `${LED}\n${writes(4, 'balance')}`, 108, { lines: 1, isTermAbove: false, isWhole: false }],
] as const)('a story gets the first type that fits it: %s', async ([, text, height, type]) => {
  expect((await logsOf(text, height)).layout).toMatchObject(type);
});

test.for([
  ['the newest entry', LONG, 13],
  ['a highlighted entry', `${LONG}\nhighlight S2#2`, 2],
  ['a conflicting entry', `${DIVERGED}\n${writes(12)}`, 2],
  ['an overwritten entry', `${DIVERGED}\nheal\n${writes(12)}`, 2],
  ['a highlighted commitIndex', `${LED}\nwait 200ms\n${writes(12)}\nhighlight commit`, 13],
  ['an index that only an overwritten entry had', `${LED}\nisolate S1\n${writes(3)}\nelect S2\nheal\nwait 1s`, 4],
] as const)('the columns include %s', async ([, text, index]) => {
  await expect(indexesOf(text)).resolves.toContain(index);
});

test('an entry that is compacted between two captions has its column', async () => {
  const snapshots = 'wait 200ms\nsnapshot S1\nsnapshot S2\nsnapshot S3';
  const { layout } = await logsOf(`${LED}\n> Led.\nwrite a-long-key = 1\n${snapshots}`);
  expect([...(layout.story.columns.get(2)?.entries.keys() ?? [])]).toEqual(['1 a-long-key=1']);
});

test('a poster marks the columns that it leaves out, and says where a shorter log ends', async () => {
  const texts = textsOf(drawPosterLogs(await sceneOf(`${LED}\ncrash S3\n${writes(12)}`), 319, false, 220));
  expect(texts.filter((text) => text === '‹')).toHaveLength(2);
  expect(texts).toEqual(expect.arrayContaining(['x=11', '← ends at 1']));
});

test.each([
  [LONG, ['term', 'known committed to here']],
  [DIVERGED, ['conflicting', 'term', 'known committed', 'no-op: a new leader’s empty entry']],
  [`${DIVERGED}\nheal\nwait 1s`, ['overwritten', 'term', 'known committed', 'no-op: a new leader’s empty entry']],
  [
    `${LED}\n${writes(2)}\nwait 200ms\nsnapshot S1\nsnapshot S2\nsnapshot S3\nwrite y = 1`,
    ['snapshot up to this index', 'term', 'known committed'],
  ],
  ['logs 1 1 | 1 1 | 1', ['not known to be committed', 'term']],
  ['servers 3\nwait 1ms', []],
])('the legend of %j has only the marks on screen', async (text, expected) => {
  expect((await logsOf(text)).logs.legend.map((item) => item.text)).toEqual(expected);
});

test('a legend that leaves out an item says so', async () => {
  const { layout, logs } = await logsOf(DIVERGED);
  const placed = [1, 2].map((lines) => placeLegend(logs.legend, layout, lines));
  expect(placed.map(({ items, more }) => [items.length, more !== null])).toEqual([
    [3, true],
    [4, false],
  ]);
});

test('a picture has the heading at any width, and keeps every column', async () => {
  const scene = await sceneOf(LONG);
  for (const width of [240, 648]) expect(textsOf(drawLogs(scene, width, false)).slice(0, 2)).toEqual(['Logs', '1']);
});
