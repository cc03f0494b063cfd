// The columns and the legend of the logs in a post.

import { expect, test } from 'vitest';
import { record } from '../../../../testing/recordings.js';
import { placeLegend } from '../../../views/logs/post/legend.js';
import { pictureOf, stillAt } from '../../picture/picture.js';
import { recordFigure } from '../../record-figure.js';
import type { Block } from '../blocks.js';
import type { PosterMoment } from '../view.js';
import { drawLogs, drawPosterLogs, figureLogs } from './logs.js';

const sceneOf = async (text: string) =>
  stillAt(await record(`${text}\n> Look.`), 1, 'en').still.scenes[0] as PosterMoment;
const logsOf = async (text: string, height = 220) => figureLogs(await sceneOf(text), 319, height, false);
const indexesOf = async (text: string) => (await logsOf(text)).logs.columns.map(({ index }) => index);
const textsOf = ({ marks }: Block) => marks.flatMap((mark) => (mark.kind === 'text' ? mark.text : []));
const writes = (count: number, key = 'x') => Array.from({ length: count }, (_, i) => `write ${key} = ${i}`).join('\n');
const LED = 'servers 3\nelect S1';
const LONG = `${LED}\n${writes(12)}`;
const DIVERGED = `${LED}\nisolate S1\nwrite y = 1 to S1\nelect S2`;

test.for([
  ['13 px', `${LED}\n${writes(3)}`, 220, { font: 13, lines: 1, isWhole: true }],
  ['11 px', `${LED}\n${writes(7)}`, 220, { font: 11, lines: 1, isWhole: true }],
  ['two lines', `${LED}\n${writes(3, 'balance').replaceAll('= ', '= 100')}`, 220, { lines: 2, isWhole: true }],
  ['a window', LONG, 220, { font: 11, isWhole: false }],
  ['one line in low rows', `${LED}\n${writes(4, 'balance')}`, 108, { lines: 1, isTermAbove: false, isWhole: false }],
] as const)('a story gets the first type that fits it: %s', async ([, text, height, type]) => {
  expect((await logsOf(text, height)).ofStory).toMatchObject(type);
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
  const { ofStory: layout } = await logsOf(`${LED}\n> Led.\nwrite a-long-key = 1\n${snapshots}`);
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

const legendOf = async (text: string) => (await logsOf(text)).logs.legend.map((item) => item.text);

test('the legend explains the short forms of configurations, and a picture has the long ones', async () => {
  const text = `${LED}\nchange S1 S4 S5\n${writes(3)}`;
  await expect(legendOf(text)).resolves.toEqual(
    expect.arrayContaining(['joint: both voter sets', expect.stringMatching(/^\+(S\d): learner \1$/)]),
  );
  expect(textsOf(drawLogs(await sceneOf(text), 319, false))).toEqual(
    expect.arrayContaining(['learner S4', 'C_old,new']),
  );
});

test('a poster has each highlighted index in its cell, or else in the legend', async () => {
  const behind = (count: number) =>
    `${LED}\nwrite y = 1\nwait 200ms\ncrash S3\n${writes(count, 'stock')}\nhighlight progress`;
  const { rows } = (await logsOf(behind(9))).logs;
  const matched = rows.map(({ cells }) => cells.find(({ letters }) => letters.some(({ mark }) => mark === 'match')));
  expect(matched.map((drawn) => drawn?.cell.last)).toEqual([undefined, 11, 2]);
  const poster = drawPosterLogs(await sceneOf(behind(20)), 314, false, 108);
  expect(textsOf(poster)).toContain('matchIndex (S3: 2)');
});

test('a picture has its whole legend beside a ring that leaves room for less', async () => {
  const svg = pictureOf(await record(`${DIVERGED.replace('3', '7')}\n> Look.`), { language: 'en' });
  const texts = textsOf(drawLogs(await sceneOf(DIVERGED), 319, false, 135));
  for (const text of await legendOf(DIVERGED)) {
    expect(texts).toContain(text);
    expect(svg).toContain(text);
  }
});

test('long values that differ in the middle look different, in a poster of nine servers and in a picture', async () => {
  const half = 'w'.repeat(100);
  const scene = await sceneOf(`servers 9\nelect S1\nwrite k = ${half}1000${half}\nwrite k = ${half}1001${half}`);
  for (const block of [drawPosterLogs(scene, 314, false, 224), drawLogs(scene, 314, false)])
    expect(textsOf(block).join('')).toMatch(/k=[w…]+1000w*….*k=[w…]+1001w*…/);
});

test('every entry of a short log is in view, with its whole command or with dots', async () => {
  const { logs } = await logsOf(`${LED}\n${writes(6, 'balance')}`, 108);
  const texts = logs.rows[0]?.cells.map(({ text, dots }) => (text ?? dots)?.lines.join(''));
  expect(texts).toEqual(['…', '…', '…', '…', '…', 'balance=4', 'balance=5']);
  expect(logs.legend.map(({ text }) => text)).toContain('… command not shown');
});

const ORDERS = `elect S1\n${writes(5, 'user')}\npartition S1 S2\nwrite order:17 = paid\nelect S3\nwrite order:17 = cancelled`;

test.for([
  ['a conflict', ORDERS, ['order:17=paid', 'order:17=cancelled']],
  ['a repair', `${ORDERS}\nheal\nwait 400ms`, ['order:17=paid', 'order:17=cancelled']],
  [
    'an election',
    `elect S1\n${writes(6, 'user')}\nwrite order:17 = cancelled\nelect S2`,
    ['order:17=cancelled', 'no-op'],
  ],
] as const)('the entries of %s are whole before older ones get their terms', async ([, story, expected]) => {
  const cells = (await logsOf(story, 170)).logs.rows.flatMap((row) => row.cells);
  const texts = cells.flatMap(({ text, struck }) => [text?.lines.join(''), struck?.lines.join('')]);
  expect(texts).toEqual(expect.arrayContaining([...expected]));
});

test('a command with a long key takes two lines before it is cut', async () => {
  const pods = ['1 = Pending', '2 = Pending', '1 = Running'].map((pod) => `write /registry/pods/web-${pod}`);
  const scene = await sceneOf(`servers etcd-0 etcd-1 etcd-2\nelect etcd-0\n${pods.join('\n')}`);
  const { rows } = figureLogs(scene, 314, 170, true).logs;
  expect(rows[0]?.cells.at(-1)?.text?.lines).toEqual(['/registry/pods/web-1=', 'Running']);
});

const commandsIn = ({ logs }: ReturnType<typeof figureLogs>) =>
  logs.rows[0]?.cells.map(({ text, dots }) => (text ?? dots)?.lines.join(''));

test('each overwritten command is whole before older entries are', async () => {
  const lost = 'partition S1 S2\nwrite role = guest\nwrite user = bob';
  const repaired = 'elect S3\nwrite role = owner\nwrite user = eve\nheal\nwait 500ms';
  const shown = await logsOf(`elect S1\nwrite user = ann\nwrite role = admin\n${lost}\n${repaired}`, 250);
  const struck = shown.logs.rows[0]?.cells.flatMap((cell) => cell.struck?.lines ?? []);
  expect(struck).toEqual(['role=guest', 'user=bob']);
  expect(commandsIn(shown)?.slice(-2)).toEqual(['role=owner', 'user=eve']);
});

const ITEMS = Array.from({ length: 13 }, (_, i) => `write item${i + 1} = ${7 * (i + 1)}`);

test('in a long log, the neighbours of a highlighted entry are whole', async () => {
  const shown = await logsOf(`${LED}\n${ITEMS.join('\n')}\nhighlight #3`, 250);
  expect(commandsIn(shown)).toEqual(expect.arrayContaining(['item1=7', 'item2=14', 'item3=21', 'item4=28']));
  expect(commandsIn(shown)).not.toContain('…');
});

test('on a phone, the legend explains terms and the commit bar before configurations', async () => {
  const attributes = { scenario: 'joint-consensus', show: 'ring logs caption' };
  const { still } = stillAt({ attributes, recording: await recordFigure(attributes) }, 3, 'en');
  const shown = figureLogs(still.scenes[0] as PosterMoment, 338, 170, false);
  const { items, more } = placeLegend(shown.logs.legend, shown.layout, shown.layout.legendLines);
  expect(items.map(({ text }) => text)).toEqual(['not committed', 'term', 'known committed']);
  expect(more).not.toBeNull();
  expect(commandsIn(shown)).toEqual(['no-op', 'learner S4', 'learner S5', 'C_old,new']);
});
