// The view `rows` in a text, a baked figure and a picture.

import { textContent } from 'domutils';
import { expect, test } from 'vitest';
import { problemsOf } from '../../../app/embed-builder/text/problems.js';
import { record } from '../../../testing/recordings.js';
import { DRAWING_ROOM } from '../../figure/layout/rows-room.js';
import { suggest } from '../../scenario/text-form/completion.js';
import { drawPictures } from '../picture/picture-renderer.js';
import { rowsSizeOf } from './first-view.js';
import { all, parseHtml } from './page/html.js';
import { bakeStandalone } from './standalone.js';

const STORY = 'elect S1\n> Elected.\nwrite order = created\n> Written.';
const ROWS = `show rows caption\nservers 3\n${STORY}`;

async function bake(text: string) {
  const { attributes, recording } = await record(text);
  const baked = await bakeStandalone(attributes, async () => recording, {});
  const size = baked.attributes['baked-size'] ?? '';
  const [, wide = 0, narrow = 0] = /^rows-(\d+) narrow-rows-(\d+)/.exec(size)?.map(Number) ?? [];
  return { ...baked, size, wide, narrow, recording };
}
const textsIn = (markup: string): string => all(parseHtml(markup), 'text').map(textContent).join('|');

test.each(['ring', 'logs', 'ring logs'])('rows with %s is an error that names its line', async (views) => {
  const script = `servers 3\nshow ${views} rows\n${STORY}`;
  const error = await record(script).catch((cause) => cause);
  expect(error.message).toMatch(new RegExp(`^line 2: .*remove either "${views}" or "rows"`));
  const [problem] = await problemsOf({ attributes: {}, script }, error, 'zh');
  expect(problem).toMatchObject({ line: 2, message: expect.stringContaining(`去掉 "${views}" 或 "rows"`) });
});

test('completion does not lead to that error', () => {
  const offered = (line: string) => suggest(line, line).options.map(({ label }) => label);
  expect(offered('show r')).toEqual(expect.arrayContaining(['rows', 'ring']));
  expect(offered('show rows r')).not.toContain('ring');
  expect(offered('show logs r')).not.toContain('rows');
});

test('only a figure with rows needs their files', async () => {
  expect((await bake(ROWS)).parts).toEqual(['figure', 'words:en', 'rows']);
  expect((await bake(STORY)).parts).not.toContain('rows');
});

test('the heights follow from the story, and not from the caption at which it opens', async () => {
  const [first, last, large] = [
    await bake(`rest 1\n${ROWS}`),
    await bake(`rest 2\n${ROWS}`),
    await bake(ROWS.replace('3', '7')),
  ];
  expect(first.size).toBe(last.size);
  expect(large.wide).toBeGreaterThan(first.wide + 100);
  expect(large.narrow).toBeGreaterThan(first.narrow + 100);
  expect(first.styles).toContain(`--raft-fit-narrow-rows:${first.narrow}`);
  expect(rowsSizeOf(first.recording, { source: ROWS })).toBe(`rows-${first.wide} narrow-rows-${first.narrow}`);
});

test('a drawing gets room of its own', async () => {
  const drawn = await bake(ROWS.replace('> Written', 'highlight copies\n> Written'));
  expect(drawn.wide).toBe((await bake(ROWS)).wide + DRAWING_ROOM);
  expect(drawn.parts).toContain('drawing:copies');
});

test('the style sheet has a dark colour for each colour of the poster', async () => {
  const { html, styles } = await bake(ROWS);
  const paints = new Set(html.match(/(fill|stroke)="#\w+"/g));
  expect(paints.size).toBeGreaterThan(5);
  expect([...paints].filter((paint) => !styles.includes(`[${paint}]`))).toEqual([]);
});

test('a poster takes taps at both widths if crashes are allowed', async () => {
  const targets = async (line: string) => (await bake(`${line}\n${ROWS}`)).html.match(/(?<=data-tap=")\d/g)?.join('');
  await expect(targets('allow crash')).resolves.toBe('123123');
  await expect(targets('button "Stop": crash S1')).resolves.toBeUndefined();
  await expect(record(`show rows\nallow\n${STORY}`)).rejects.toThrow('add caption to show');
});

test.each([{ caption: 2 }, { caption: 2, width: 336 }, { panels: true }])(
  'a picture with %o has the values as text',
  async (options) => {
    const { pictures, warnings } = drawPictures(await record(ROWS.replace('created', '"<b>&"')), options);
    expect(warnings).toEqual([]);
    expect(textsIn(pictures[0]?.svg ?? '')).toMatch(/Leader.*<b>&.*Written\./);
    expect(pictures[0]?.svg).not.toContain('<b>');
  },
);
