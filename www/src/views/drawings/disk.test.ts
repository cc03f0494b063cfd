import { expect, test } from 'vitest';
import { atLessonStep } from '../../../testing/lesson-step.js';
import { en } from '../../i18n/en/index.js';
import { diskFacts, drawing } from './disk.js';

const VOTE = { scenario: 'forget-the-vote' };
const S2 = { server: 2 };

test('a crashed server has a disk and no memory', async () => {
  expect(diskFacts(await atLessonStep(VOTE, 2), { server: null })).toMatchObject({
    server: 2,
    disk: { currentTerm: 1, votedFor: 1 },
    memory: null,
    crash: { memory: { votedFor: 1 }, lost: [] },
  });
});

test('a vote that is not persisted is only in memory, and a crash loses it', async () => {
  const off = { ...VOTE, rule: 'off' } as const;
  expect(diskFacts(await atLessonStep(off, 1), { server: 1 })).toMatchObject({ unsaved: ['votedFor'], crash: null });
  expect(diskFacts(await atLessonStep(off, 4), S2)).toMatchObject({
    disk: { votedFor: null },
    memory: { votedFor: 3 },
    crash: { memory: { votedFor: 1 }, lost: ['votedFor'] },
  });
});

test('a term that is not persisted goes back', async () => {
  const facts = diskFacts(await atLessonStep({ scenario: 'forget-the-term', rule: 'off' }, 3), S2);
  expect(facts).toMatchObject({ memory: { currentTerm: 0 }, crash: { memory: { currentTerm: 1 } } });
  expect(facts?.crash?.lost).toContain('currentTerm');
});

test('an entry that is not synced is lost', async () => {
  const source = { scenario: 'ack-before-fsync' };
  expect(diskFacts(await atLessonStep(source, 1), S2)?.unsaved).toEqual(['log']);
  expect(diskFacts(await atLessonStep(source, 3), S2)).toMatchObject({
    disk: { lastIndex: 1 },
    crash: { memory: { lastIndex: 2 }, lost: ['log'] },
  });
});

test('a restart brings back the log, but neither commitIndex nor the state', async () => {
  const facts = diskFacts(await atLessonStep({ scenario: 'replay-after-crash' }, 3), { server: 3 });
  expect(facts && drawing.view(facts, { t: en, language: 'en' }).text.split('; ')).toEqual([
    'before crash: currentTerm 1, votedFor S1, log #1–3, commitIndex 3, state x=2',
    'disk: currentTerm 1, votedFor S1, log #1–3, commitIndex –, state –',
    'memory: currentTerm 1, votedFor S1, log #1–3, commitIndex 0, state empty',
    'Term, vote and log survived',
  ]);
});

test('a selection points at it only around a crash', async () => {
  const run = await atLessonStep(VOTE, 3);
  const select = (id: number) => drawing.pointer?.(run, { kind: 'server', id });
  expect([1, 2, 9].map(select)).toEqual([null, S2, null]);
  run.advanceTo(run.frame().header.timeMs + 1_500);
  expect(select(2)).toBeNull();
  expect(diskFacts(run, { server: 9 })).toBeNull();
});
