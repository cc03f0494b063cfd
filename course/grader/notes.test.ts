// The grader judges what a node does: any way of keeping time passes, and a safe departure from the paper is a note.

import { describe, expect, test } from 'vitest';
import { describeSample } from '../../www/testing/sample.js';
import { sized } from '../../www/testing/sized.js';
import { grade } from './grade.js';
import { record } from './record.js';
import { plantedBug } from './testing/bugs.js';
import { CLOCKS, polling } from './testing/clocks.js';
import { DEPARTURES } from './testing/departures.js';
import { edited, STARTER, solution } from './testing/sources.js';
import { calmTrial } from './tests.js';
import type { Stage } from './types.js';

const FULL = { tags: 'full' };
const CLOCK_TRIALS = sized({ ci: 4, full: 50 });
const POLLING_TRIALS = sized({ ci: 2, full: 10 });

function expectNotes(source: string, stage: Stage, trials: number, codes: string[]) {
  const { failure, notes, incomplete } = grade(source, { stage, trials });
  expect(failure).toBeNull();
  expect(incomplete).toEqual([]);
  expect(notes.map(({ code }) => code)).toEqual(codes);
  return notes;
}

describe.each(Object.entries(CLOCKS))('a node that %s', (_, clock) => {
  test('passes without a note', () => void expectNotes(clock(solution(4)), 4, 2, []));

  test('passes many trials of the first and the last stage', FULL, () => {
    for (const stage of [1, 4] as const) expectNotes(clock(solution(stage)), stage, CLOCK_TRIALS, []);
  });
});

describeSample(DEPARTURES, 'stage')('a node that $name', ({ source, stage, notes: codes }) => {
  test(`passes with the notes [${codes}]`, () => {
    for (const { text, invariant } of expectNotes(source, stage, 2, codes)) {
      expect(text.en).toMatch(/Figure (2|13)|§\d|paper/);
      expect(text.zh).toMatch(/Figure (2|13)|§\d|论文/);
      expect(invariant).toBeUndefined();
    }
  });

  test('gets the same verdict if it polls', FULL, () => {
    expectNotes(polling(10)(source), stage, POLLING_TRIALS, codes);
  });
});

describe('a note', () => {
  const source = edited(solution(1), [
    ['onRequestVote', ' || this.votedFor === from', ''],
    ['onRequestVote', 'this.resetElectionTimer();', ''],
  ]);

  test('ends nothing, has its line, and replays up to its step', () => {
    const report = grade(source, { stage: 1, trials: 3 });
    expect(report).toMatchObject({ passed: true, trials: 3, notes: [{ code: 'grant-vote' }, { code: 'vote-once' }] });
    expect(new Set(report.tests.map(({ status }) => status))).toEqual(new Set(['passed']));
    for (const note of report.notes) {
      expect(source.split('\n')[(note.line ?? 0) - 1]).toContain('RequestVoteReply');
      expect(record(source, note.trial).failure).toEqual(note);
      const { note: _, ...whole } = note.trial;
      expect(record(source, whole)).toMatchObject({
        failure: null,
        notes: expect.arrayContaining([expect.objectContaining({ code: note.code })]),
      });
    }
  });

  test('is the failure with strict, if it is the first', () => {
    const [first] = grade(source, { stage: 1, trials: 0 }).notes;
    const report = grade(source, { stage: 1, strict: true });
    expect(report).toMatchObject({ passed: false, failure: first, notes: [first] });
    expect(report.tests.find(({ status }) => status !== 'passed')).toEqual({ id: 'grant-vote', status: 'failed' });
  });

  test('of a random trial is reduced to a few actions', () => {
    const late =
      '{ if (this.ctx.peers.length === 3 && message.term > Math.max(3, this.currentTerm) && message.success === false) return;';
    const { passed, notes } = grade(edited(solution(1), [['onMessage', '{', late]]), { stage: 1, trials: 20 });
    expect({ passed, notes }).toMatchObject({
      passed: true,
      notes: [{ code: 'higherTermIgnored', trial: { test: 'random' } }],
    });
    expect(notes[0]?.trial.actions.length).toBeLessThan(notes[0]?.shrunkFrom ?? 0);
  });
});

test.each([
  [
    'only polls',
    STARTER.replace('this.ctx = ctx;', "$& ctx.setTimer('tick', 10);").replace(
      'onTimer(name) {',
      "$& this.ctx.setTimer('tick', 10);",
    ),
    1,
    'start-election',
  ],
  [
    'never follows leaderCommit',
    edited(solution(2), [['onAppendEntries', 'this.commitUpTo(', 'void (']]),
    2,
    'follow-commit',
  ],
  [
    'never names its last entry',
    edited(solution(2), [['startElection', 'this.termAt(this.lastIndex())', '0']]),
    2,
    'last-log-entry',
  ],
  ['never compacts', edited(solution(4), [['onCompact', '{', '{ return;']]), 4, 'compact'],
] as const)('a node that %s fails early, in the test of that rule', (_, source, stage, id) => {
  expect(grade(source, { stage, trials: 0 }).failure).toMatchObject({ code: id, trial: { test: id } });
});

test('a node that polls is not said to lack a timer, and its recorded run has the timeout', () => {
  const trial = { ...calmTrial(1), actions: [{ type: 'timeout', server: 2, atMs: 20 } as const], endMs: 100 };
  const events = JSON.parse(record(polling(10)(solution(1)), trial).run).steps.flatMap(({ events = [] }) => events);
  const elections = events.filter(({ kind }: { kind: string }) => /^(electionTimeout|becomeLeader)$/.test(kind));
  expect(elections).toMatchObject([
    { kind: 'electionTimeout', server: 2 },
    { kind: 'becomeLeader', server: 2 },
  ]);
});

test('a recorded reply has the matchIndex that was sent, and marks one that the host derived', () => {
  const repliesOf = (source: string) =>
    JSON.parse(record(source, { ...calmTrial(2), test: 'record-match' }).run)
      .steps.flatMap(({ events = [] }) => events)
      .filter(
        ({ kind, data }: { kind: string; data: { kind: string } }) =>
          kind === 'delivered' && data.kind === 'AppendEntriesReply',
      );
  const source = plantedBug('acknowledges-its-whole-log');
  expect(repliesOf(source)[0].data).toMatchObject({
    index: 4,
    fields: 'success: true, matchIndex: 4',
    isDerived: false,
  });
  const renamed = source
    .replace('matchIndex: this.lastIndex()', 'upTo: this.lastIndex()')
    .replace('reply.matchIndex', 'reply.upTo');
  expect(repliesOf(renamed)[0].data).toMatchObject({ index: 1, fields: 'success: true, upTo: 4', isDerived: true });
});
