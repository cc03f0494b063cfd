// Partitions, old leaders and removed servers in pictures and posters. `; ` separates lines.

import { textContent } from 'domutils';
import { describe, expect, test } from 'vitest';
import { record } from '../../../../testing/recordings.js';
import { firstViewOf } from '../../bake/first-view.js';
import { all, parseHtml } from '../../bake/page/html.js';
import { pictureOf } from '../../picture/picture.js';
import { LIGHT } from '../colours.js';

const SPLIT = 'elect S1; partition S1 S3 | S2 S4 S5; elect S4';
const WALL = '[stroke-dasharray="7 5"]';
const CUT = '[stroke-dasharray="3 7"]';
const INTACT = `[stroke="${LIGHT['line-strong']}"][stroke-opacity="0.35"]`;

describe.each(['picture', 'poster'])('in a %s', (kind) => {
  async function draw(text: string, show = 'ring') {
    const figure = await record(`show ${show}; rule check-quorum off; ${text}; > End.`.replaceAll('; ', '\n'));
    const markup =
      kind === 'picture'
        ? pictureOf(figure, { language: 'en' })
        : firstViewOf(figure.recording, figure.attributes, [], 'en').poster;
    const document = parseHtml(markup);
    return {
      texts: all(document, 'text').map(textContent),
      alternative: all(document, 'title').map(textContent).join(' '),
      lines: (look: string) => all(document, `path${look}`)[0]?.attribs.d?.match(/M/g)?.length ?? 0,
    };
  }

  test.each([
    ['S1 S3 | S2 S4 S5', 2, 4],
    ['S1 S3 | S2 S4 | S5', 3, 2],
  ])('walls separate %s', async (sides, walls, intact) => {
    const { lines } = await draw(`elect S1; partition ${sides}`);
    expect([WALL, CUT, INTACT].map(lines)).toEqual([walls, 0, intact]);
  });

  test('a one-way cut has no wall, and shows the direction that works', async () => {
    const { lines, alternative } = await draw('elect S1; cut S2 -> S1');
    expect([WALL, CUT, `[stroke="${LIGHT['line-strong']}"][stroke-width="1.5"]`].map(lines)).toEqual([0, 1, 1]);
    expect(alternative).toContain('Cut links: S2 → S1.');
  });

  test('held, flapping and lossy links are drawn and described', async () => {
    const faults = [
      '{"type": "holdLink", "a": 2, "b": 3}',
      '{"type": "flap", "a": 3, "b": 4, "upMs": 900, "downMs": 100}',
      '{"type": "setLoss", "a": 4, "b": 5, "permille": 300}',
    ];
    const { lines, alternative } = await draw(`servers A B C D E; elect A; do ${faults.join('; do ')}`);
    const sign = `[stroke="${LIGHT.ink}"][stroke-width="2.5"]`;
    const [bars, zigzag, dots] = [`${sign}[d*="V"]`, `${sign}[d*="L"]`, '[stroke-dasharray="0.1 5.5"]'];
    expect([bars, zigzag, dots, INTACT].map(lines)).toEqual([2, 1, 1, 7]);
    expect(alternative).toMatch(/Link B – C, .*Link C – D, /);
  });

  test.each(['ring', 'logs'])('the view "%s" tells two leaders apart', async (show) => {
    const { texts, alternative } = await draw(SPLIT, show);
    expect(texts.map((text) => text.split(',')[0])).toEqual(expect.arrayContaining(['Old leader', 'Leader']));
    expect(alternative).toMatch(/S1[^.]*old leader/);
    expect(alternative).not.toMatch(/S4[^.]*old leader/);
  });

  test('a removed server has only its faulty links', async () => {
    const { lines, alternative } = await draw('elect S1; remove S5; cut S1 S5', 'ring logs');
    expect([CUT, INTACT].map(lines)).toEqual([1, 6]);
    expect(alternative).toContain('S5 (removed): 1');
  });

  test("an answer goes when its server reaches a later leader's term", async () => {
    const text = 'elect S1; write x = 1 as alice; isolate S1; elect S2';
    expect((await draw(text)).alternative).toContain('alice');
    expect((await draw(`${text}; heal; wait 200 ms`)).alternative).not.toContain('alice');
    expect((await draw(`highlight client:alice; ${text}; heal; wait 200 ms`)).alternative).toContain('alice');
  });
});
