import { expect, test } from 'vitest';
import { atLessonStep } from '../../../testing/lesson-step.js';
import { en } from '../../i18n/en/index.js';
import { appendFacts, drawing } from './append.js';
import { ANYWHERE } from './drawing.js';

const S3_TO_S1 = { ...ANYWHERE, server: 3, to: 1 };
const LESSON = { scenario: 'consistency-check' };

test.each([
  [3, { prevLogIndex: 3, prevLogTerm: 2 }, 1],
  [4, { prevLogIndex: 2, prevLogTerm: 2 }, 2],
  [5, { prevLogIndex: 1, prevLogTerm: 1 }, 3],
])('step %i of the repair draws the fields of the message in flight', async (step, fields, entries) => {
  const run = await atLessonStep(LESSON, step);
  expect(run.messages().find(({ from, to }) => from === 3 && to === 1)?.rpc).toMatchObject(fields);
  expect(appendFacts(run, S3_TO_S1)).toEqual({ leader: 3, follower: 1, ...fields, entries, followerTerm: 1 });
});

test('the text alternative has both entries', async () => {
  const facts = appendFacts(await atLessonStep(LESSON, 4), S3_TO_S1);
  expect(facts && drawing.view(facts, { t: en, language: 'en' }).text).toBe(
    'S3 → S1: prevLogIndex = 2, prevLogTerm = 2, carries entries 3 to 4. Entry 2 of S1 has term 1.',
  );
});

test('there is nothing to draw once the message has arrived', async () => {
  expect(appendFacts(await atLessonStep(LESSON, 6), S3_TO_S1)).toBeNull();
});

test('an open question leaves the comparison to the learner', async () => {
  const facts = appendFacts(await atLessonStep(LESSON, 3), S3_TO_S1);
  const values = facts && drawing.view(facts, { t: en, language: 'en', isAsking: true }).body.values;
  expect(values?.filter((value) => value === '?' || value === '≠')).toEqual(['?']);
});

test.each([
  [2, ['=']],
  [1, ['≠']],
  [null, []],
])('between prevLogTerm 2 and an entry of term %s stands %j', (followerTerm, signs) => {
  const facts = { leader: 1, follower: 2, prevLogIndex: 3, prevLogTerm: 2, entries: 1, followerTerm };
  const { body } = drawing.view(facts, { t: en, language: 'en' });
  expect(body.values.filter((value) => value === '=' || value === '≠')).toEqual(signs);
});
