// The columns and the key of the logs in a post.

import { expect, test } from 'vitest';
import { figureOf } from '../../../element/attributes.js';
import type { FigureOptions } from '../../../model/figure/figure.js';
import { type Columns, linesNeeded } from '../../../panels/logs/columns.js';
import { tailOf } from '../../../panels/logs/tail.js';
import { asElement, runsIn } from '../../bake/recording.js';
import { record } from '../../markdown/recorder.js';
import type { Block } from '../blocks.js';
import { stillOf } from '../moment.js';
import type { Scene } from '../view.js';
import { drawKey } from './log-key.js';
import { figureColumns } from './log-tail.js';
import { drawLogs } from './logs.js';

async function sceneOf(text: string): Promise<Scene> {
  const { attributes, recording } = await record(`${text}\n> Look.`);
  const figure = figureOf(asElement({ ...attributes, rest: '1' })) as FigureOptions;
  return stillOf(runsIn(recording), figure, '', 'en').scenes[0] as Scene;
}

const columnsOf = async (text: string, lines = 3) => figureColumns(await sceneOf(text), 319, lines) as Columns;
const posterOf = async (text: string, isPlayable = false) =>
  drawLogs({ ...(await sceneOf(text)), isPoster: true, inPost: true }, 330, false, isPlayable);
const textsOf = ({ marks }: Block) => marks.flatMap((mark) => (mark.kind === 'text' ? mark.text : []));
const writes = (count: number, key = 'x') => Array.from({ length: count }, (_, i) => `write ${key} = ${i}`).join('\n');
const LED = 'servers 3\nelect S1';
const LONG = `${LED}\n${writes(10)}`;
const GROWN = `${LED}\nadd S4\nadd S5\n${writes(7)}`;
const DIVERGED = `${LED}\nisolate S1\nwrite y = 1 to S1\nelect S2`;

test('old columns give way to commands, which stay on one line where five columns fit', async () => {
  const tail = tailOf(await columnsOf(LONG));
  expect([tail.first, linesNeeded(tail)]).toEqual([7, 1]);
});

test('old configuration entries give way to the newest commands, also in a poster', async () => {
  expect(tailOf(await columnsOf(GROWN)).first).toBe(8);
  expect(textsOf(await posterOf(GROWN))).toEqual(expect.arrayContaining(['x=2', 'x=6']));
});

test('where fewer than five fit on one line, a command is below its term', async () => {
  const tail = tailOf(await columnsOf(`${LED}\n${writes(10, 'total')}`));
  expect([tail.first, linesNeeded(tail)]).toEqual([7, 2]);
});

test.each([
  ['all show their commands', `${LED}\n${writes(3)}`],
  ['all show their commands on two lines', `${LED}\n${writes(6)}`],
  ['three commands would not fit', `${LED}\n${writes(10, 'k'.repeat(30))}`],
  ['an old one is highlighted', `${LONG}\nhighlight S2#2`],
  ['an old configuration is highlighted', `${GROWN}\nhighlight #2`],
  ['an old one conflicts', `${DIVERGED}\n${writes(9)}`],
  ['an old one was overwritten', `${DIVERGED}\nheal\n${writes(9)}`],
  ['the old ones are given', `logs 1 1 1 1 | 1 1 1 1 | 1 1 1 1\nelect S1\n${writes(6, 'balance')}`],
  ['an old one has a highlighted commitIndex', `${LED}\nwait 200ms\nisolate S3\n${writes(10)}\nhighlight commit`],
])('no column is left out if %s', async (_, text) => {
  const whole = await columnsOf(text);
  expect(tailOf(whole)).toBe(whole);
});

test('columns before a highlighted or focused one can give way', async () => {
  expect(tailOf(await columnsOf(`${LONG}\nhighlight #10`)).first).toBe(7);
  const whole = await columnsOf(LONG);
  expect(tailOf(whole, 6).first).toBe(4);
  expect(tailOf(whole, 2)).toBe(whole);
});

test('a poster leaves out the same columns, marks them, and says where a shorter log ends', async () => {
  const texts = textsOf(await posterOf(`${LED}\ncrash S3\n${writes(10)}`));
  expect(texts.slice(0, 7)).toEqual(['Logs', '…', '7', '8', '9', '10', '11']);
  expect(texts).toEqual(expect.arrayContaining(['x=5', 'x=9', '← ends at 1']));
});

test('the poster of a playable figure shows the last commands, as that figure does', async () => {
  expect(textsOf(await posterOf(`${DIVERGED}\n${writes(9, 'balance')}`, true)).slice(0, 2)).toEqual(['Logs', '…']);
});

test.each([
  [LONG, ['term', 'known committed to here']],
  [DIVERGED, ['conflicting', 'term', 'known committed', 'no-op: a new leader’s empty entry']],
  [`${DIVERGED}\nheal\nwait 1s`, ['overwritten', 'term', 'known committed', 'no-op: a new leader’s empty entry']],
  [
    `${LED}\n${writes(2)}\nwait 200ms\nsnapshot S1\nsnapshot S2\nsnapshot S3\nwrite y = 1`,
    ['term', 'known committed to here'],
  ],
  ['logs 1 1 | 1 1 | 1', ['not known to be committed', 'term']],
  ['servers 3\nwait 1ms', []],
])('the key of %j has only the marks on screen', async (text, expected) => {
  expect((await posterOf(text)).key.map((item) => item.text)).toEqual(expected);
});

test('the key of a poster takes only whole lines of the spare height', async () => {
  const { key } = await posterOf(DIVERGED);
  expect([15, 31, 32].map((height) => drawKey(key, 330, height).height)).toEqual([0, 16, 32]);
});

test('a picture has the heading at any width, and keeps every column', async () => {
  const scene = await sceneOf(LONG);
  for (const width of [240, 648]) expect(textsOf(drawLogs(scene, width, false)).slice(0, 2)).toEqual(['Logs', '1']);
});
