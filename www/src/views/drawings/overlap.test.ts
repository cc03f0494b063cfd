import { expect, onTestFinished, test } from 'vitest';
import { atLessonStep } from '../../../testing/lesson-step.js';
import { en } from '../../i18n/en/index.js';
import { moveTo } from '../../store/playback/pacing.js';
import { pacedRun } from '../../store/playback/run-ahead.js';
import { openBaseline } from '../../store/sources/contrast-source.js';
import { lessonFor } from '../../store/sources/lessons.js';
import { ANYWHERE } from './drawing.js';
import { drawing, type OverlapFacts, overlapFacts } from './overlap.js';

async function open(variant: string | undefined, step: number, scenario = 'read-write-quorums') {
  const run = await openBaseline({ scenario, variant });
  onTestFinished(() => run.dispose());
  const moment = lessonFor(run)?.story.moments[step - 1];
  if (!moment) throw new Error(`there is no step ${step}`);
  moveTo(pacedRun(run), moment);
  return run;
}

const factsAt = async (variant: string | undefined, step: number, word: string | null = null) =>
  overlapFacts(await open(variant, step), { server: null, word });
const setsOf = (facts: OverlapFacts | null) =>
  facts?.sets.map(({ client, kind, copies }) => `${client} ${kind} ${copies.map(({ server }) => server).sort()}`);

test('the read meets the write on one server, and takes its version', async () => {
  const facts = await factsAt(undefined, 4);
  expect(facts && drawing.view(facts, { t: en, language: 'en' })).toMatchObject({
    title: 'R + W > N: 2 + 2 > 3',
    text: 'copies of x: S1 2 (v2), S2 2 (v2), S3 1 (v1); a writes: S1, S2 (2 / W = 2); b reads: S3, S2 (2 / R = 2); In both sets: S2; The read takes 2 (v2)',
  });
});

test('a read that lacks a reply has no result', async () => {
  const facts = await factsAt(undefined, 3);
  expect(setsOf(facts)).toEqual(['a write 1,2', 'b read 3']);
  expect(facts).toMatchObject({ shared: [], conclusion: { type: 'waiting' } });
});

test('with another R the same run has other sets', async () => {
  const original = await open(undefined, 4);
  const run = original.fresh({ design: { type: 'quorum', n: 3, r: 1, w: 2 } });
  onTestFinished(() => run.dispose());
  run.advanceTo(original.frame().header.timeMs);
  const facts = overlapFacts(run, ANYWHERE);
  expect(setsOf(facts)).toEqual(['a write 1,2', 'b read 3']);
  expect(facts).toMatchObject({ r: 1, shared: [], conclusion: { type: 'stale', copy: { value: '1', version: 1 } } });
});

test('of two writes with one version, that of the higher server wins', async () => {
  const facts = await factsAt('two-writers', 2);
  expect(setsOf(facts)).toEqual(['a write 1', 'b write 3']);
  expect(facts?.conclusion).toMatchObject({ type: 'tie', copy: { value: 'bread', writer: 3 } });
});

test('a read that misses an unfinished write is not stale', async () => {
  const facts = await factsAt('unfinished-write', 3);
  expect(setsOf(facts)).toEqual(['a write 1', 'c read 2,3']);
  expect(facts?.conclusion).toMatchObject({ type: 'read', copy: { value: '1' } });
});

test('a client can be named, and its write-back is a set of its own', async () => {
  expect(setsOf(await factsAt('write-back', 2, 'b'))).toEqual(['a write 1', 'b read 1,2', 'b writeBack 1,2']);
  expect(await factsAt('write-back', 2, 'nobody')).toBeNull();
});

test('other designs have nothing to draw', async () => {
  expect(overlapFacts(await open(undefined, 2, 'write-all'), ANYWHERE)).toBeNull();
  expect(overlapFacts(await atLessonStep({ scenario: 'forget-the-vote' }, 5), ANYWHERE)).toBeNull();
});
