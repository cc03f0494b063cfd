import { expect, test } from 'vitest';
import { atLessonStep } from '../../../testing/lesson-step.js';
import { openCluster } from '../../../testing/open-cluster.js';
import { en } from '../../i18n/en/index.js';
import { ANYWHERE, type Focus } from './drawing.js';
import { drawing, voteFacts } from './vote.js';

const S3_TO_S2 = { ...ANYWHERE, server: 3, to: 2 };
const RESTRICTION = { scenario: 'election-restriction' };
const SHORTER = {
  candidate: 3,
  voter: 2,
  term: 2,
  candidateLast: { term: 1, index: 1 },
  voterLast: { term: 1, index: 2 },
  decidedBy: 'index',
  isBehind: true,
};

test('there is nothing to draw before the candidate asks', async () => {
  expect(voteFacts(await atLessonStep(RESTRICTION, 1), S3_TO_S2)).toBeNull();
});

test('a request in flight has both entries and no verdict', async () => {
  expect(voteFacts(await atLessonStep(RESTRICTION, 2), S3_TO_S2)).toMatchObject({
    ...SHORTER,
    answer: { type: 'pending' },
  });
});

test('with equal terms the shorter log is refused', async () => {
  const facts = voteFacts(await atLessonStep(RESTRICTION, 3), S3_TO_S2);
  expect(facts).toMatchObject({ ...SHORTER, answer: { type: 'logBehind' } });
  expect(facts && drawing.view(facts, { t: en, language: 'en' }).text).toBe(
    'S3 asks S2. The last entry of S3 has term 1 and index 1. The last entry of S2 has term 1 and index 2. Refused: log is less up to date',
  );
});

test('without the rule it is granted, and the entries stay those of the vote when the logs change', async () => {
  const run = await atLessonStep({ ...RESTRICTION, rule: 'off' }, 4);
  expect(run.frame().servers[1]?.lastTerm).toBe(2);
  expect(voteFacts(run, S3_TO_S2)).toMatchObject({ ...SHORTER, answer: { type: 'granted' } });
});

test('the later term decides in Figure 8', async () => {
  const run = await atLessonStep({ scenario: 'figure-8' }, 5);
  expect(voteFacts(run, { ...ANYWHERE, server: 5, to: 2 })).toMatchObject({
    candidateLast: { term: 3, index: 2 },
    voterLast: { term: 2, index: 2 },
    decidedBy: 'term',
    isBehind: false,
    answer: { type: 'granted' },
  });
});

test('a selected message, server or event points at its vote', async () => {
  const run = await atLessonStep(RESTRICTION, 2);
  const factsOf = (focus: Focus) => {
    const at = drawing.pointer?.(run, focus);
    return at ? voteFacts(run, { ...ANYWHERE, ...at }) : null;
  };
  const request = run.messages().find(({ kind, to }) => kind === 'RequestVote' && to === 2);
  expect(factsOf({ kind: 'message', id: request?.id ?? 0 })).toMatchObject(SHORTER);
  run.runUntil({ type: 'term', server: 2, term: 2 });
  for (const id of [2, 3]) expect(factsOf({ kind: 'server', id })).toMatchObject({ answer: { type: 'logBehind' } });
  const [event] = run.lastEvents({ kinds: ['voteDenied'] });
  run.runScript();
  expect(event && factsOf({ kind: 'event', event })).toMatchObject({ ...SHORTER, answer: { type: 'logBehind' } });
  expect(factsOf({ kind: 'server', id: 2 })).toBeNull();
});

test.each([
  ['a follower', 'servers 3\nelect S1', 2],
  ['a candidate without a majority', 'servers 5\ncrash S3 S4 S5\ntimeout S1\nwait 100ms', 1],
])('%s points at its vote only while that is recent', async (_, script, id) => {
  using run = await openCluster({ script });
  run.runScript();
  expect(drawing.pointer?.(run, { kind: 'server', id })).not.toBeNull();
  run.advance(1_100);
  expect(run.frame().servers[id - 1]?.term).toBe(1);
  expect(drawing.pointer?.(run, { kind: 'server', id })).toBeNull();
});
