// Pictures for a width, and pictures with panels.

import { readFileSync } from 'node:fs';
import { textContent } from 'domutils';
import { describe, expect, test } from 'vitest';
import { at } from '../../../../tools/scripts/build/paths.mjs';
import { measure } from '../../ui/graphics/text.js';
import { blocksIn } from '../bake/page/blocks.js';
import { all, parseHtml } from '../bake/page/html.js';
import { record } from '../markdown/recorder.js';
import { type PictureRequest, picturesOf } from './block-pictures.js';
import { stillAt } from './picture.js';

const STORY = 'servers 3\nelect S1\n> (a)\nwrite x = 1\n> (b)\ncrash S1\nelect S2\n> (c)';

async function draw(text: string, request: PictureRequest) {
  const { pictures, warnings } = await picturesOf({ file: 'a.raft', fence: 0, text }, request);
  expect(pictures).toHaveLength(1);
  const svg = parseHtml(pictures[0]?.svg ?? '');
  const texts = all(svg, 'text').map((element) => {
    const { x, y, 'font-size': size = 11, 'text-anchor': anchor = 'middle' } = element.attribs;
    const text = textContent(element);
    const width = measure(text, Number(size));
    const left = Number(x) - width * ({ middle: 0.5, end: 1 }[anchor] ?? 0);
    return { text, size: Number(size), left, right: left + width, y: Number(y) };
  });
  const find = (text: string) => texts.find((one) => one.text === text) as (typeof texts)[number];
  return { width: Number(all(svg, 'svg')[0]?.attribs.width), texts, find, warnings };
}

describe('a picture for a width', () => {
  test.each([
    ['the default views', STORY, {}],
    ['a diagram', `show ring diagram caption\n${STORY}`, {}],
    ['a sequence', `show sequence caption\n${STORY}`, {}],
    ['a live cluster', 'spares 4\ncontrols full\nautoplay', {}],
    ['nine servers', 'servers 9\nelect S1\n> Nine.', {}],
    ['compared runs', `compare pre-vote\n${STORY}`, {}],
    ['panels', STORY, { panels: true }],
  ])('has that width, and whole text of at least 11 px: %s', async (_, text, request) => {
    for (const width of [360, 680]) {
      const picture = await draw(text, { ...request, width });
      expect(picture.width).toBe(width);
      expect(picture.texts.filter(({ size, left, right }) => size < 11 || left < 0 || right > width)).toEqual([]);
    }
  });

  test('has the logs beside the cluster only if there is room', async () => {
    const isBelow = async (width: number) => {
      const { find } = await draw(STORY, { caption: 1, width });
      return find('no-op').y > find('Follower').y;
    };
    expect([await isBelow(360), await isBelow(680)]).toEqual([true, false]);
  });

  test('is refused with the smallest width that works', async () => {
    const error = await draw(STORY, { width: 100 }).catch(String);
    const least = Number(/the smallest that works is --width (\d+)/.exec(String(error))?.[1]);
    await expect(draw(STORY, { width: least })).resolves.toMatchObject({ width: least });
    await expect(draw(STORY, { width: least - 1 })).rejects.toThrow(`--width ${least}`);
  });
});

describe('a picture with panels', () => {
  test('has each caption below its panel, in rows that fit a column of text', async () => {
    const { width, texts, find, warnings } = await draw(`show logs\n${STORY}\nwait 1ms\n> (d)`, { panels: true });
    const captions = ['(a)', '(b)', '(c)', '(d)'].map(find);
    const [a, b, c, d] = captions;
    expect([b?.y, d?.y, c?.left, d?.left]).toEqual([a?.y, c?.y, a?.left, b?.left]);
    for (const [i, name] of texts.filter(({ text }) => text === 'S3').entries()) {
      expect(Math.abs(name.left - Number(captions[i]?.left))).toBeLessThan(4);
      expect(name.y).toBeLessThan(Number(captions[i]?.y));
    }
    expect(width).toBeLessThanOrEqual(680);
    expect(warnings).toEqual([]);
  });

  test('has each row of a sequence and each caption once', async () => {
    const words = async (request: PictureRequest) => {
      const { texts } = await draw(`show sequence caption\n${STORY}`, { ...request, width: 360 });
      return texts.flatMap(({ text }) => text.match(/RequestVote|AppendEntries|^\(.\)$/) ?? []);
    };
    const whole = await words({});
    expect(whole).toEqual(expect.arrayContaining(['RequestVote', '(a)', '(c)']));
    await expect(words({ panels: true })).resolves.toEqual(whole);
  });

  test('is cut after 12 panels, and the warning says how to get the rest', async () => {
    const text = `show logs\nservers 1\nelect S1${Array.from({ length: 14 }, (_, i) => `\n> P${i + 1}.`).join('')}`;
    const first = await draw(text, { panels: true });
    expect([first.find('P12.'), first.find('P13.')]).toEqual([expect.anything(), undefined]);
    expect(first.warnings).toEqual([expect.stringMatching(/first 12 of 14 panels.*"start 13"/)]);
    const rest = await draw(`start 13\n${text}`, { panels: true });
    expect(rest.texts.flatMap(({ text }) => text.match(/^P\d+/) ?? [])).toEqual(['P13', 'P14']);
  });

  test('has one panel and a warning if there is no caption', async () => {
    const { find, warnings } = await draw('servers 3\nelect S1', { panels: true });
    expect(find('Leader')).toBeDefined();
    expect(warnings).toEqual([expect.stringContaining('no captions')]);
  });
});

test("the manual's Figure 8 has the logs of the paper", async () => {
  const { blocks } = blocksIn(readFileSync(at('docs/guide/gallery.md'), 'utf8'), 'gallery.md');
  const texts = blocks.map(({ text }) => text);
  const [story = '', ending = ''] = texts.slice(texts.findIndex((text) => text.startsWith('title Figure 8\n')));
  const logsOf = async (text: string, captions: number[]) => {
    const figure = await record(text);
    return captions.flatMap((caption) =>
      stillAt(figure, caption, 'en').still.scenes.map(({ run }) =>
        [1, 2, 3, 4, 5]
          .map((server) =>
            run
              .log(server, 1, 9)
              .entries.map(({ term }) => term)
              .join(''),
          )
          .join(' '),
      ),
    );
  };
  await expect(logsOf(story, [1, 2, 3, 4])).resolves.toEqual([
    '12 12 1 1 1',
    '12 12 1 1 13',
    '124 12 12 1 13',
    '13 13 13 13 13',
  ]);
  await expect(logsOf(story.split('isolate S1')[0] + ending, [3])).resolves.toEqual(['124 124 124 1 13']);
});

test('a run of nine servers and 60 writes reports its progress', async () => {
  const writes = Array.from({ length: 60 }, (_, i) => `write k${i} = ${i}`);
  const text = ['servers 9', 'elect S1', ...writes, '> Done.'].join('\n');
  const stop = (line: string) => {
    throw new Error(line);
  };
  await expect(picturesOf({ file: 'a.raft', fence: 0, text }, {}, stop)).rejects.toThrow(/^recording .* steps: 0%$/);
});
