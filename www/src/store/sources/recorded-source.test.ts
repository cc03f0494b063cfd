// @module-tag basic

import { expect, test } from 'vitest';
import { openCluster } from '../../../testing/open-cluster.js';
import { en } from '../../i18n/en/index.js';
import { withPanelWords } from '../../i18n/index.js';
import { zh } from '../../i18n/zh/index.js';
import type { FigureOptions } from '../../scenario/presentation/figure.js';
import { record } from '../../scenario/recorded/record.js';
import { RecordedRun } from '../../scenario/recorded/recorded-run.js';
import { runAhead } from '../playback/run-ahead.js';
import { openFile } from './files.js';
import { lessonFor } from './lessons.js';
import { openSource } from './source.js';

const FIGURE = { show: 'ring caption', compare: false, loop: false, start: null, end: null } as FigureOptions;

test.each([{ scenario: 'stale-read' }, { script: 'servers 3\nelect S1\n> Elected.\nwrite x = 1\n> Written.' }])(
  'a figure tells the same story with the recorded run of %j',
  async (source) => {
    using cluster = await openCluster(source);
    const story = runAhead(cluster, FIGURE);
    const text = record(cluster, { moments: lessonFor(cluster)?.story.moments ?? [] });
    const run = await openSource({ text });
    expect(run.frame().header.step).toBe(0);
    expect(story?.moments.length).toBeGreaterThan(1);
    // Only the Algorithm panel reads a moment's rule, and that needs the engine.
    const [moments, stops] = [story?.moments, story?.stops].map((list) => list?.map(({ rule: _, ...rest }) => rest));
    expect(runAhead(run, FIGURE)).toEqual({ ...story, moments, stops });
  },
);

test('it is recognized in any order of its fields, and its rule cannot be switched', async () => {
  using cluster = await openCluster({ scenario: 'stale-read' });
  cluster.runScript();
  const { format, ...rest } = JSON.parse(record(cluster));
  const text = JSON.stringify({ ...rest, format });
  const opened = await openFile(new File([text], 'run.json'), await withPanelWords(en));
  expect('run' in opened && opened.run).toBeInstanceOf(RecordedRun);
  expect(await openSource({ script: text, rule: 'on' })).toBeInstanceOf(RecordedRun);
  const error = await openSource({ text, rule: 'off' }).catch((error) => error);
  expect([en.error(error), zh.error(error)]).toEqual([
    expect.stringContaining('cannot be switched'),
    '回放文件的规则不能切换',
  ]);
});
