// @module-tag basic

import { describe, expect, test } from 'vitest';
import { story as landingText } from '../../../app/landing/figure-text.js';
import { STATUS } from '../../engine.js';
import type { FigureOptions } from '../../scenario/presentation/figure.js';
import { momentAt, type Story } from '../../scenario/presentation/story.js';
import { optionsIn } from '../../scenario/text-form/options.js';
import { openSource, type Source } from '../sources/source.js';
import { pacedRun, runAhead } from './run-ahead.js';
import { StoryPlayer } from './story-player.js';

const FIGURE = { show: 'ring', controls: true, compare: false, loop: false, isLesson: false, start: null, end: null };
const SPLIT = `servers 5
elect S1
> one
partition S1 S2 | S3 S4 S5
write x = 1
> two
elect S3
> three
heal
> four`;

async function open(source: Source, options: Partial<FigureOptions> = {}) {
  const run = await openSource(source);
  const story = runAhead(run, { ...FIGURE, ...options }) as Story;
  const paced = pacedRun(run);
  const player = new StoryPlayer(paced, paced, {
    story: () => story,
    isPlaying: () => true,
    loops: () => false,
    restAt: () => 0,
  });
  return { run, story, paced, player, shown: () => momentAt(story, paced)?.number };
}

describe('rest', () => {
  test('the figure opens there, and the first Play begins at the start', async () => {
    const { player, shown } = await open({ script: SPLIT }, { start: '2', rest: '3' });
    expect(shown()).toBe(3);
    player.cue();
    expect(shown()).toBe(2);
    player.show((await open({ script: SPLIT }, { start: '2' })).story.stops[1]?.at ?? 0);
    player.cue();
    expect(shown()).toBe(3);
  });

  test('without a value, it is where the servers differ most, between start and end', async () => {
    expect((await open({ script: SPLIT }, { rest: '' })).shown()).toBe(3);
    expect((await open({ script: SPLIT }, { rest: '', end: '2' })).shown()).toBe(2);
  });

  test('without a value, a violation wins', async () => {
    const { run } = await open({ scenario: 'figure-8', rule: 'off' }, { rest: '' });
    expect(run.frame().header.violations).toBeGreaterThan(0);
  });

  test('without captions, it is the end of the script', async () => {
    const { paced, story } = await open({ script: 'elect S1\nwrite x = 1' }, { rest: '' });
    expect(paced.step).toBe(story.headStep);
  });

  test('a run without an end ends there', async () => {
    const { paced, story } = await open({ servers: 3 }, { rest: '2s' });
    expect([paced.timeMs, story.knots[0]?.timeMs, story.knots.at(-1)?.timeMs]).toEqual([2000, 0, 2000]);
  });

  test.each([
    [{ rest: '9' }, '4'],
    [{ rest: '4', end: '2' }, '2'],
    [{ rest: '1', start: '3' }, '3'],
  ])('%o is refused, with the nearest moment', async (options, suggestion) => {
    await expect(open({ script: SPLIT }, options)).rejects.toMatchObject({ details: { suggestion } });
  });

  test.each([
    ['rest', ''],
    ['rest 2', '2'],
  ])('"%s" is a line of the text form', async (line, rest) => {
    expect(optionsIn(`${line}\nrestart S1`)).toEqual({ rest });
    expect((await open({ script: `${line}\n${SPLIT}` })).story.moments).toHaveLength(4);
  });
});

describe('captions', () => {
  test('the landing page’s first caption is outdated at the step at which S1 crashes', async () => {
    const { run, story } = await open({ script: landingText('en') });
    const outdatedAt = story.moments[0]?.outdatedAt ?? 0;
    const status = (step: number) => run.at(step).frame().servers[0]?.status;
    expect([status(outdatedAt - 1), status(outdatedAt)]).toEqual([STATUS.up, STATUS.crashed]);
    expect(story.moments.at(-1)?.outdatedAt).toBeUndefined();
  });

  test.each(['figure-8', 'split-brain', 'stale-read'])(
    'in %s, a caption lasts only as long as its picture',
    async (id) => {
      const { run, story, paced } = await open({ scenario: id });
      const servers = () =>
        run
          .frame()
          .servers.map(({ id, status, role, commitIndex }) => [status, role, commitIndex, run.log(id).entries.length]);
      for (const [i, { step, outdatedAt }] of story.moments.entries()) {
        const until = outdatedAt ?? story.moments[i + 1]?.step ?? story.headStep;
        run.seek(step);
        const described = servers();
        while (run.step() && paced.step < until) expect(servers()).toEqual(described);
      }
      expect(story.moments.some(({ outdatedAt }) => outdatedAt)).toBe(true);
    },
  );
});
