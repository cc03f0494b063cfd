// What a storyboard says about snapshots, membership and compared runs, and what `picture` does with its options and with bad input.

import { describe, expect, test } from 'vitest';
import { record } from '../../../testing/recordings.js';
import { checkTexts, writtenIn } from '../../../testing/storyboard-marks.js';
import { TWO_CHANGES } from '../../../testing/two-changes.js';
import { range } from '../../views/rows/lists.js';
import { planOf } from '../../views/storyboard/layout/plan.js';
import { drawStoryboard, type StoryboardOptions } from '../../views/storyboard/storyboard.js';
import { LIGHT } from '../poster/colours.js';
import { optionsOf } from './picture.js';
import { runsIn } from './picture-input.js';
import { type DrawOptions, drawAnimation, drawPictures } from './picture-renderer.js';
import { recordedBoard } from './picture-storyboard.js';

const STILL = 'show storyboard caption\n';
const FAILOVER = `servers 3
elect S1
write x = 1
> S1 commits a write.
cut S1 S3
> A link fails.
crash S1
> S1 crashes.
heal
elect S2
> S2 takes over.
`;
/** The narrowest drawing of a figure, and the room in pictures of 320, 360 and 680 px. */
const WIDTHS = [264, 304, 344, 648];

/** Draws a still at 680 px, after it has checked the texts at all widths. */
async function draw(text: string, options: Partial<StoryboardOptions> = {}) {
  const { attributes, recording } = await record(STILL + text);
  const board = recordedBoard(runsIn(recording), optionsOf(attributes), '', 'en');
  for (const width of WIDTHS) checkTexts(drawStoryboard(board, { width, palette: LIGHT }));
  const drawing = drawStoryboard(board, { width: 648, palette: LIGHT, ...options });
  const remarks = board.columns.map((column) => column.remarks.map((one) => one.text.replace(/\s/g, ' ')));
  return { ...drawing, remarks, texts: writtenIn(drawing.marks).map((one) => one.text) };
}

const svgOf = async (text: string, options: DrawOptions = {}) =>
  drawPictures(await record(text), options).pictures[0]?.svg ?? '';

describe('the drawing', () => {
  test('repeats a remark for as long as it is true', async () => {
    const { remarks } = await draw(FAILOVER);
    expect(remarks.map((own) => own.includes('S1–S3 cut'))).toEqual([false, true, true, false]);
  });

  test('lists a remark for all of its columns or for none', async () => {
    const { attributes, recording } = await record(STILL + TWO_CHANGES.replace('rest 8', ''));
    const board = recordedBoard(runsIn(recording), optionsOf(attributes), '', 'en');
    const isDisjoint = ({ text }: { text: string }) => text.startsWith('Two majorities');
    for (const width of range(26, 65).map((tens) => 10 * tens)) {
      const { bands, list } = planOf(board, width);
      const underColumns = bands.flatMap(({ places }) => places).filter(({ lines }) => lines.some(isDisjoint));
      const listed = list.flat().filter(({ lines }) => lines.some(isDisjoint));
      const labels = [...underColumns.map(({ column }) => column.label), ...listed.map(({ label }) => label)];
      expect(labels).toEqual(listed.length > 0 ? ['t5–t7'] : ['t5', 't6', 't7']);
    }
  });

  test('tells the logs in its text alternative', async () => {
    const { alternative } = await draw(FAILOVER);
    expect(alternative).toContain('Step 1: S1 commits a write. S1: Leader, term 1. S2, S3: Follower, term 1.');
    expect(alternative).toContain('S1, S2, S3: entry 1, term 1, no-op, committed; entry 2, term 1, x=1, committed.');
    expect(alternative).toContain('S2, S3: entry 3, term 2, no-op, committed.');
  });

  test('says where a snapshot ends, what it holds, and which commands it has replaced', async () => {
    const { texts } = await draw(
      'servers 3\nelect S1\nwrite a = 1\nwrite a = 2\nwrite b = 3\n> Writes.\nsnapshot S1\n> Compacted.',
    );
    expect(texts).toEqual(expect.arrayContaining(['snapshot ≤4', 'snapshot up to entry 4: a=2, b=3', 'a=1', 'no-op']));
  });

  test('calls configurations by their names, and lists their voters once', async () => {
    const story = 'servers a b c\ninitial configuration C0\nelect a\n> Three.\nremove c giving C1\n> Two.';
    const { texts, remarks } = await draw(story, { width: 264 });
    expect(texts.filter((text) => text.startsWith('{'))).toEqual(['{a, b, c}', '{a, b}']);
    expect(texts.filter((text) => text === 'C1').length).toBeGreaterThan(2);
    expect(remarks).toEqual([['quorum 2 of C0'], ['quorum 2 of C1']]);
  });

  test('shows both runs of a comparison, with each caption once', async () => {
    const { texts, columns, alternative } = await draw(
      'servers 3\ncompare pre-vote\nelect S1\n> One.\nisolate S3\ntimeout S3\nwait 20ms\n> Two.',
    );
    expect(texts.filter((text) => /^(On|Off):|^(One|Two)\./.test(text)).map((text) => text.slice(0, 3))).toEqual([
      'On:',
      'Off',
      'One',
      'Two',
    ]);
    expect(columns.map(({ number, caption }) => [number, caption])).toEqual([
      [1, 'One.'],
      [2, 'Two.'],
    ]);
    expect(alternative).toMatch(/On: .*S3: Pre-candidate, term 1.*Off: .*S3: Candidate, term [2-9]/i);
  });

  test('follows start, end, hide, notes and drawings', async () => {
    const lines = FAILOVER.replace('> A link', 'note S2 a witness\nhighlight copies\n> A link');
    const { texts, remarks, columns } = await draw(`start 2\nend 3\nhide legend\n${lines}`);
    expect(columns.map(({ number }) => number)).toEqual([2, 3]);
    expect(remarks[0]).toEqual([
      'S2: a witness',
      'S1–S3 cut',
      'Entry 2 of term 1 has 3 copies (S1, S2, S3; 2 needed). Committed',
    ]);
    expect(texts).not.toContain('Follower');
  });

  test('tells a lease in words that need neither a bar nor a title', async () => {
    const { remarks } = await draw(
      'servers 3\ntimeouts 500ms 900ms\nleases\nelect S1\nwait 300ms\nhighlight lease\n> Held.\nisolate S1\nwait 480ms\nhighlight lease:S1\n> Over.',
    );
    expect(remarks[0]).toEqual(['S1: holds a lease', expect.stringMatching(/^The lease of S1 has \d+ ms left, so /)]);
    expect(remarks[1]).toContain('S1 has no valid lease, so a read needs a majority');
  });

  test('does not count a sole voter as one of itself', async () => {
    const { remarks } = await draw('servers 3\nelect S1\nisolate S1\nforce S1\nrestart S1\nelect S1\n> Forced.');
    expect(remarks[0]).toContain('S1: quorum needs only S1');
  });

  test('keeps a cause with its violation', async () => {
    const { remarks } = await draw(
      'servers 3\nelect S1\nisolate S3\nwrite x = 1\ncrash S1\nwipe S2\nrestart S2\nheal\nelect S3\n> Lost.',
    );
    expect(remarks).toEqual([['“Leader Completeness” violated. Cause: S2 wiped']]);
  });

  test('leaves out the captions that a page writes itself', async () => {
    const story = range(1, 8).reduce((text, i) => `${text}\nwait 10ms\n> Caption number ${i}.`, 'servers 3\nelect S1');
    const { texts, listed } = await draw(story, { captions: 'underColumns' });
    expect(listed).toHaveLength(8);
    expect(texts.join()).not.toContain('Caption');
    expect((await draw(FAILOVER, { captions: 'none' })).texts.join()).not.toContain('crashes');
  });
});

describe('bad input', () => {
  test('a story without captions has one column, which shows its end', async () => {
    const { columns, texts } = await draw('servers 3\nelect S1\nwrite x = 1');
    expect(columns).toHaveLength(1);
    expect(texts.filter((text) => text === 'x=1')).toHaveLength(3);
  });

  test('too many captions are an error that says how to choose some', async () => {
    const story = STILL + range(1, 25).reduce((text, i) => `${text}\nwait 10ms\n> ${i}`, 'servers 3');
    await expect(record(story)).rejects.toThrow(/at most 24 captions, and this one has 25; .* "end 24"/);
    await expect(record(`end 24\n${story}`)).resolves.toBeDefined();
  });

  test('a log that does not fit says what is left out, and where a shorter log ends', async () => {
    const terms = range(1, 14).join(' ');
    const { texts } = await draw(`logs ${terms} | ${terms} | 1 2\n> Given.`, { width: 264 });
    expect(texts).toEqual(expect.arrayContaining(['entries left out', 'to 2']));
  });

  test('long names, keys and values fit, and stay text', async () => {
    const [name, value] = ['a-server-of-a-long-name', 'W'.repeat(60)];
    const story = `servers ${name} ${name}2 c\nelect c\nwrite ${'k'.repeat(30)} = ${value}\n> <script>&amp; ${value}\nsnapshot c\n> 二`;
    await draw(story);
    await draw(`servers ${name} ${name}2 c\nrule no-op off\nelect ${name}\n> Votes.`);
    const svg = await svgOf(STILL + story);
    expect(svg).not.toContain('<script');
    expect(svg).toMatch(/(&lt;|&#60;)script/);
  });
});

describe('picture', () => {
  test('a still refuses the options that choose or play moments', async () => {
    const figure = await record(STILL + FAILOVER);
    expect(() => drawPictures(figure, { caption: 2 })).toThrow(/cannot have --caption; .* add a view/);
    expect(() => drawPictures(figure, { panels: true })).toThrow(/cannot have --panels; .* add a view/);
    await expect(drawAnimation(figure, {})).rejects.toThrow(/is a still picture; .* add a view .* remove storyboard/);
  });

  test('beside another view, the storyboard marks the caption that this view shows', async () => {
    const story = `show storyboard rows caption\n${FAILOVER}`;
    const tintIn = (svg: string) => svg.match(/<path[^>]*fill-opacity="0?\.13"[^>]*>/g) ?? [];
    const [second, third] = [await svgOf(story, { caption: 2 }), await svgOf(story, { caption: 3 })];
    expect(second.match(/>(S1 crashes|A link fails)\.</g)).toEqual(['>A link fails.<']);
    expect(tintIn(second)).toHaveLength(1);
    expect(tintIn(third)).not.toEqual(tintIn(second));
    expect(await svgOf(story, { panels: true })).toMatch(/>changed<.*>A link fails\.<.*>S1 crashes\.</s);
    await expect(drawAnimation(await record(story), {})).rejects.toThrow(
      /cannot show the view "storyboard"; remove it/,
    );
  });
});
