// @module-tag basic

import { expect, onTestFinished, test } from 'vitest';
import type { FigureOptions } from '../../scenario/presentation/figure.js';
import { FROM_LOGS, type Story, startOf } from '../../scenario/presentation/story.js';
import { openSource } from '../sources/source.js';
import { runAhead } from './run-ahead.js';

const TEXT = 'logs 1 2 | 1 1 1 | 1 2\ntimeout S2 nowait\nwait for vote to arrive\n> S1 refuses.';
const FIGURE = { show: 'ring', controls: true, compare: false, loop: false, isLesson: false, start: null, end: null };

async function open(options: Partial<FigureOptions>) {
  const run = await openSource({ script: TEXT });
  onTestFinished(() => run.dispose());
  return { run, story: runAhead(run, { ...FIGURE, ...options }) as Story };
}

test.for([FROM_LOGS, null])('with the start %s, a story plays from the given logs', async (start) => {
  const { run, story } = await open({ start });
  expect(run.frame().header.step).toBe((start ? story.moments[0] : story.given)?.step);
  const { servers } = run.at(startOf(story).step).frame();
  expect(servers.map(({ lastIndex, term }) => `${lastIndex} T${term}`)).toEqual(['2 T2', '3 T2', '2 T2']);
});

test("an author's own start keeps its meaning", async () => {
  const { story } = await open({ start: '1' });
  expect(startOf(story).step).toBe(story.moments[0]?.step);
});

test.for([{ start: '0ms' }, { end: '50ms' }, { rest: '50ms' }])('%o shows the history', async (options) => {
  const { story } = await open(options);
  expect([startOf(story).timeMs, story.given]).toEqual([0, undefined]);
});
