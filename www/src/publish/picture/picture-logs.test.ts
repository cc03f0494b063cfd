// The logs of a picture lose no value silently.

import { textContent } from 'domutils';
import { expect, test } from 'vitest';
import { randomOf } from '../../../../course/grader/simulation/random.js';
import { record } from '../../../testing/recordings.js';
import { sized } from '../../../testing/sized.js';
import type { FigureOptions } from '../../scenario/presentation/figure.js';
import { figureOf } from '../../shell/markup.js';
import { measure } from '../../ui/graphics/text.js';
import { all, parseHtml } from '../bake/page/html.js';
import { asElement, runsIn } from '../bake/recording.js';
import { LIGHT } from '../poster/colours.js';
import { drawLogs, drawPosterLogs, MAX_INDEXES } from '../poster/logs/logs.js';
import { stillOf } from '../poster/moment.js';
import type { PosterMoment } from '../poster/view.js';
import { pictureOf } from './picture.js';

const textsOf = (svg: string) => all(parseHtml(svg), 'text').map(textContent);
const picture = async (text: string) => pictureOf(await record(`${text}\n> Look.`), { language: 'en' });
const writes = (commands: string[]) => commands.map((command) => `write ${command}`).join('\n');
const numbered = (count: number) => Array.from({ length: count }, (_, i) => `k${i + 2}=v`);

async function sceneOf(text: string) {
  const figure = await record(`${text}\n> Look.`);
  const options = figureOf(asElement({ ...figure.attributes, rest: '1' }));
  return {
    figure,
    scene: stillOf(runsIn(figure.recording), options as FigureOptions, '', 'en').scenes[0] as PosterMoment,
  };
}

test('every server shows all four writes, in a picture and in a poster', async () => {
  const commands = ['balance=100', 'name=alice', 'balance=250', 'name=bob'];
  const { figure, scene } = await sceneOf(`servers 3\nelect S1\n${writes(commands)}`);
  const texts = textsOf(pictureOf(figure, { language: 'en' }));
  const { marks } = drawPosterLogs(scene, 319, false, 220);
  const poster = marks.map((mark) => (mark.kind === 'text' ? mark.text : '')).join('');
  for (const command of commands) {
    expect(texts.filter((text) => text === command)).toHaveLength(3);
    expect(poster.split(command)).toHaveLength(4);
  }
});

test('a crowded poster marks each command that it shortens', async () => {
  const { scene } = await sceneOf(
    `servers 1\nelect S1\n${writes(numbered(10).map((one) => `${'balance'.repeat(5)}${one}`))}`,
  );
  const texts = drawPosterLogs(scene, 319, false, 220).marks.flatMap((mark) => (mark.kind === 'text' ? mark.text : []));
  expect(texts.filter((text) => text.startsWith('balance'))).toEqual([expect.stringMatching(/….*k11=/)]);
});

test('a crowded poster keeps a highlighted command whole', async () => {
  const commands = numbered(11).map((one) => `balance${one}`);
  const { scene } = await sceneOf(`servers 1\nelect S1\n${writes(commands)}\nhighlight #7`);
  const { marks } = drawPosterLogs(scene, 319, false, 220);
  expect(marks.map((mark) => (mark.kind === 'text' ? mark.text : '')).join('')).toContain('balancek7=v');
});

test('given logs mark their safe prefix, and have no commitIndex', async () => {
  const svg = await picture(
    'show logs caption\nlogs 1 1 1 2 3 3 3 3 | 1 1 1 2 3 | 1 1 1 2 3 3 3 3 | 1 1 | 1 1 1 2 3 3 3\nhighlight commit',
  );
  expect(textsOf(svg)).toContain('Every future leader has entries 1 to 7');
  expect(svg).not.toContain('commitIndex');
  expect(all(parseHtml(svg), `path[stroke="${LIGHT.accent}"][stroke-width="2"]`)).toHaveLength(7 + 5 + 7 + 2 + 7);
});

test('given logs have a commitIndex after their first commit', async () => {
  const texts = textsOf(await picture('logs 1 1 | 1 1 | 1\nelect S1\nwrite x = 1\nhighlight commit')).join('|');
  expect(texts).toContain('commitIndex|S1|4');
  expect(texts).not.toContain('future leader');
});

test.each([
  ['taken', 'servers 1\nelect S1\nwrite x = 0\nwrite y = 9\nsnapshot S1\nwrite y = 7', 1],
  [
    'installed',
    'servers 3\nelect S1\ncrash S3\nwrite x = 0\nwrite y = 9\nsnapshot S1\nwrite y = 7\nrestart S3\nwait 1s',
    2,
  ],
])('a snapshot that was %s has its last term and its state', async (_, text, count) => {
  const texts = textsOf(await picture(`show logs caption\n${text}`)).join(' ');
  expect(texts.match(/(through 3, term 1|≤ 3 · T1):? x=0, y=9/g)).toHaveLength(count);
});

test('only the entry that conflicts with the latest leader is hatched', async () => {
  const hatched = async (text: string) => all(parseHtml(await picture(text)), 'path[stroke-opacity="0.22"]');
  const led = 'show logs caption\nservers 3\nelect S1\nisolate S1\nelect S2';
  await expect(hatched(led)).resolves.toHaveLength(0);
  await expect(hatched(`${led}\nwrite x = 1 to S1`)).resolves.toHaveLength(1);
});

test('beyond its limit, a picture names the entries that it leaves out', { tags: ['full'] }, async () => {
  const commands = numbered(MAX_INDEXES + 4);
  const text = `show logs caption\nservers 1\nelect S1\n${writes(commands)}`;
  const end = textsOf(await picture(text));
  expect(end.filter((one) => commands.includes(one))).toEqual(commands.slice(4));
  expect(end).toContain('Entries not shown: 1–5');
  expect(textsOf(await picture(`${text}\nhighlight #3`))).toContain('Entries not shown: 1, 42–45');
});

function randomText(seed: number): string {
  const random = randomOf(seed);
  const pick = <T>(choices: T[]) => choices[Math.floor(random() * choices.length)] as T;
  const lines = [pick(['show logs caption', 'show ring logs caption']), `servers ${pick([3, 3, 5])}`, 'elect S1'];
  const count = pick([2, 5, 9, 16, 30]);
  const faults = new Map([
    [pick([1, 3, 8, 99]), `snapshot ${pick(['S1', 'S2'])}`],
    [pick([2, 4, 12, 99]), pick(['crash S3', 'isolate S1\nappend LOST\nelect S2'])],
  ]);
  for (let i = 0; i < count; i++) {
    const value = pick(['', '00', 'alice', '张三', 'W'.repeat(12), 'a value with several words in it ']);
    lines.push(`write ${pick(['x', 'balance', '余额', 'user.profile.name'])} = "${value}${i}z"`, faults.get(i) ?? '');
  }
  return lines.join('\n');
}

test.for(Array.from({ length: sized({ ci: 4, full: 20 }) }, (_, seed) => seed))(
  'random text %i has every command that is still in a log, at any width',
  { tags: ['full'] },
  async (seed) => {
    const { figure, scene } = await sceneOf(randomText(seed));
    const squeezed = (texts: string[]) => texts.join('').replaceAll(' ', '');
    const commands = scene.run
      .frame()
      .servers.flatMap(({ id }) => scene.run.log(id).entries)
      .flatMap(({ kind, text }) => (kind === 'command' ? squeezed([text.replace(/=$/, '')]) : []));
    const drawings = [textsOf(pictureOf(figure, { language: 'en' }))];
    for (const width of [240, 328, 648]) {
      const texts = drawLogs(scene, width, true).marks.filter((mark) => mark.kind === 'text');
      const outside = texts.filter(
        ({ x, matrix, text, size, anchor }) =>
          x + matrix[4] + measure(text, size) / (anchor === 'middle' ? 2 : 1) > width,
      );
      expect([...outside, ...texts.filter(({ size }) => size < 11)]).toEqual([]);
      drawings.push(texts.map(({ text }) => text));
    }
    expect(commands).not.toEqual([]);
    for (const drawing of drawings.map(squeezed))
      for (const command of new Set(commands))
        expect(drawing.split(command).length - 1, command).toBeGreaterThanOrEqual(
          commands.filter((one) => one === command).length,
        );
  },
);
