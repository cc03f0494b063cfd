import { gunzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { sourceKey } from '../scenario/recorded/figure-file.js';
import { RecordedRun } from '../scenario/recorded/recorded-run.js';
import { recordFigure, toDataUrl } from './record-figure.js';

const TEXT = 'servers 3\nelect S1\n> S1 leads.\ncrash S1\n> S1 is down.';

test('a figure in the text form is recorded with its captions and the key of its source', async () => {
  const run = RecordedRun.parse(await recordFigure({ source: TEXT }));
  expect(run.moments.map(({ text }) => text.en)).toEqual(['S1 leads.', 'S1 is down.']);
  expect(run.figure?.source).toBe(sourceKey({ text: `\n  ${TEXT.replaceAll('\n', '\r\n\n  ')}` }));
  expect(run.figure?.source).not.toBe(sourceKey({ text: TEXT.replace('3', '5') }));
});

test('a comparison has both runs, with the captions of the lesson in both languages', async () => {
  const run = RecordedRun.parse(await recordFigure({ source: 'scenario figure-8\ncompare' }));
  const other = RecordedRun.parse(JSON.stringify(run.figure?.withoutRule));
  const isOn = (one: RecordedRun) => one.rules().find(({ name }) => name === one.experiment.rule)?.on;
  expect([run, other].map(isOn)).toEqual([true, false]);
  expect(other.moments[0]?.text.zh).toMatch(/\p{Script=Han}/u);
});

test('what the element would refuse is refused', async () => {
  await expect(recordFigure({ source: TEXT, start: '9' })).rejects.toMatchObject({ code: 'unknownMoment' });
  await expect(recordFigure({ source: TEXT, compare: '' })).rejects.toThrow(/rule/);
});

test('a data URL is standard base64 of gzip', async () => {
  const bytes = await (await fetch(await toDataUrl('选举'))).arrayBuffer();
  expect(gunzipSync(bytes).toString()).toBe('选举');
});
