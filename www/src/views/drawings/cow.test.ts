import { expect, test } from 'vitest';
import { atLessonStep } from '../../../testing/lesson-step.js';
import { en } from '../../i18n/en/index.js';
import { cowFacts, drawing } from './cow.js';

const COW = { scenario: 'copy-on-write' };
const ANY = { server: null };

test('a snapshot begins by sharing every key', async () => {
  const facts = cowFacts(await atLessonStep(COW, 1), ANY);
  expect(facts).toMatchObject({ server: 1, heldIndex: 5, liveIndex: 5, changed: [], isBlocking: false });
  expect(facts?.shared.map(({ key }) => key)).toEqual(['a', 'x']);
});

test('only the key that has changed is copied, and the snapshot keeps its old value', async () => {
  const facts = cowFacts(await atLessonStep(COW, 3), ANY);
  expect(facts).toMatchObject({ heldIndex: 5, liveIndex: 6, changed: [{ key: 'x', held: '1', live: '2' }] });
  expect(facts && drawing.view(facts, { t: en, language: 'en' }).text).toBe(
    'snapshot: x = 1, live state: x = 2; shared: a = 2; 1 changed key copied',
  );
});

test('a new key is only in the live state', async () => {
  const run = await atLessonStep(COW, 3);
  run.act({ type: 'clientWrite', client: 'c', key: 'y', value: '5', server: 1 });
  run.advanceTo(run.frame().header.timeMs + 100);
  expect(cowFacts(run, ANY)?.changed).toContainEqual({ key: 'y', held: null, live: '5' });
});

test('without copy-on-write nothing changes', async () => {
  expect(cowFacts(await atLessonStep({ ...COW, rule: 'off' }, 2), ANY)).toMatchObject({
    changed: [],
    isBlocking: true,
  });
});

test('without copy-on-write no key is called shared', async () => {
  const facts = cowFacts(await atLessonStep({ ...COW, rule: 'off' }, 2), ANY);
  expect(facts && drawing.view(facts, { t: en, language: 'en' }).text).toBe(
    'locked: a = 2; locked: x = 1; Blocked until it is done',
  );
});

test('there is nothing to draw for another server, or once the snapshot is written', async () => {
  const run = await atLessonStep(COW, 3);
  expect([2, 9].map((server) => cowFacts(run, { server }))).toEqual([null, null]);
  expect(cowFacts(await atLessonStep(COW, 4), ANY)).toBeNull();
});
