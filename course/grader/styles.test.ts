// A scripted test adapts to a node's style, or is reported as incomplete.

import { describe, expect, test } from 'vitest';
import { grade } from './grade.js';
import { record } from './record.js';
import { replay } from './replay.js';
import { BUGS } from './testing/bugs.js';
import { polling } from './testing/clocks.js';
import { type Edit, edited, solution } from './testing/sources.js';
import { calmTrial } from './tests.js';
import type { Failure, Stage, Trial } from './types.js';

const SENDS_ONE: Edit = [
  'replicateTo',
  '(prevLogIndex),\n      leaderCommit',
  '(prevLogIndex).slice(0, 1),\n      leaderCommit',
];
const TAKES_ONE: Edit = ['onAppendEntries', '{', '{ request.entries = request.entries.slice(0, 1);'];
const compactsAfter = (entries: number): Edit => [
  'onCompact',
  'index <= this.snapshot.index',
  `index < this.snapshot.index + ${entries}`,
];
const editsOf = (id: string) => BUGS.find((bug) => bug.id === id)?.edits ?? expect.unreachable();

function gradeWith(stage: Stage, ...edits: Edit[]) {
  const source = edited(solution(stage), edits);
  const report = grade(source, { stage, trials: 0 });
  const line = source.split('\n')[(report.failure?.line ?? 0) - 1];
  return { ...report, source, line, codes: report.notes.map(({ code }) => code) };
}

describe('a node that sends one entry at a time', () => {
  test('fails if its follower commits past the request, and the failure replays', () => {
    const { failure, source, codes } = gradeWith(2, SENDS_ONE, TAKES_ONE, ...editsOf('commits-past-the-request'));
    expect(failure).toMatchObject({ code: 'follow-commit', trial: { test: 'follow-commit' } });
    expect(codes).toEqual(['singleEntries']);
    expect(record(source, JSON.parse(JSON.stringify(failure?.trial))).failure).toEqual(failure);
  });

  test('gets the message of a node with batches if its follower stores entries with its own term', () => {
    const ownTerm: Edit = ['onAppendEntries', 'push(entry)', 'push({ ...entry, term: this.currentTerm })'];
    const { failure, line, codes } = gradeWith(2, SENDS_ONE, ownTerm);
    expect(failure?.text).toEqual(gradeWith(2, ownTerm).failure?.text);
    expect(line).toContain('this.log.push(');
    expect(codes).toEqual([]);
  });

  test('is told that it acknowledged an entry that it does not store', () => {
    const keeps: Edit = ['onAppendEntries', 'this.hasEntry(index, entry.term)', 'index <= this.lastIndex()'];
    const { failure, line } = gradeWith(2, SENDS_ONE, TAKES_ONE, keeps);
    expect(failure?.code).toBe('truncate-conflict');
    expect(failure?.text.en).toContain('It acknowledged entry 3, but does not store it.');
    expect(line).toContain('success: true');
  });

  test('passes if its follower mishandles only a batch that overlaps its log', () => {
    const firstOnly: Edit = [
      'onAppendEntries',
      'if (this.hasEntry(index, entry.term)) continue;',
      'if (this.hasEntry(index, entry.term)) break;',
    ];
    expect(gradeWith(2, SENDS_ONE, firstOnly)).toMatchObject({
      passed: true,
      codes: ['singleEntries'],
      incomplete: [],
    });
  });

  test('keeps the hash of the note that 0.1.4 stored', () => {
    const [note] = gradeWith(2, SENDS_ONE, TAKES_ONE).notes;
    expect(note).toMatchObject({ code: 'singleEntries', hash: '794ed0b5f078b4c5' });
  });
});

describe('a node that compacts late', () => {
  test.each<[string, Edit[]]>([
    ['only after 30 entries', [compactsAfter(30)]],
    ['only after 3 entries, which it takes one at a time', [compactsAfter(3), SENDS_ONE, TAKES_ONE]],
    ['at every fourth call', [['onCompact', '{', '{ this.calls = (this.calls ?? 0) + 1; if (this.calls % 4) return;']]],
  ])('finishes every test if it does so %s', { tags: 'full' }, (_, edits) => {
    expect(gradeWith(4, ...edits)).toMatchObject({ failure: null, incomplete: [] });
  });

  test('fails with a bug that needs a snapshot, and long lists of terms are short', () => {
    const { failure } = gradeWith(4, compactsAfter(30), [
      'hasEntry',
      'this.termAt(index) === term',
      '(this.snapshot.index > 0 || this.termAt(index) === term)',
    ]);
    expect(failure?.trial).toMatchObject({ test: 'append-after-snapshot', adaptedTo: ['lateCompaction'] });
    expect(failure?.text.en).toContain('[1 (×30), 2 (×30)]');
  });

  test('passes with incomplete tests if it never compacts as a leader', () => {
    const report = gradeWith(4, ['onCompact', '{', "{ if (this.role === 'leader') return;"]);
    expect(report.passed).toBe(true);
    expect(new Set(report.tests.map(({ status }) => status))).toEqual(new Set(['passed']));
    expect(report.incomplete[0]).toEqual({
      id: 'send-snapshot',
      reason: { en: expect.stringContaining('needs a snapshot'), zh: expect.stringContaining('快照') },
    });
  });
});

test('a follower that relies on a capped leaderCommit gets the remaining requests', () => {
  const lags: Edit = [
    'onAppendEntries',
    'this.commitUpTo(',
    'if (prevLogIndex < 3 || entries.length === 0) this.commitUpTo(',
  ];
  const { source } = gradeWith(2, ...editsOf('commits-past-the-request'), lags);
  const trial: Trial = { ...calmTrial(2), test: 'follow-commit', note: 'follow-commit', adaptedTo: ['cappedCommit'] };
  expect((replay(source, trial).failure as Failure).text.en).toContain('is 3 instead of 4');
});

test('a leader that ignores the term of a heartbeat is deposed in another way', () => {
  const ignores: Edit = ['onMessage', '{', "{ if (message.entries && this.role === 'leader') return;"];
  expect(gradeWith(2, ignores)).toMatchObject({ failure: null, incomplete: [] });
  const source = edited(solution(2), [ignores, ...editsOf('heartbeats-after-stepping-down')]);
  const trial = { ...calmTrial(2), test: 'deposed-leader' };
  expect(replay(source, trial).failure).toBeNull();
  expect(replay(source, { ...trial, adaptedTo: ['ignoredTerm'] }).failure?.code).toBe('notLeader');
});

test('a test that an election interrupts with every seed is incomplete', () => {
  const source = polling(10)(
    edited(solution(2), [
      ['onRequestVote', '{', '{ if (request.term === 2 && this.currentTerm === 2) this.hurry = true;'],
      ['resetElectionTimer', 'MIN_ELECTION_MS +', 'this.hurry ? (this.hurry = 0) : MIN_ELECTION_MS +'],
    ]),
  );
  const { failure, incomplete } = grade(source, { stage: 2, trials: 0 });
  expect(failure).toBeNull();
  expect(incomplete).toContainEqual({
    id: 'keep-vote',
    reason: expect.objectContaining({ en: expect.stringContaining('election') }),
  });
});

test('a trial with an unknown style is refused', () => {
  const trial = { ...calmTrial(2), adaptedTo: ['other'] } as unknown as Trial;
  expect(() => replay(solution(2), trial)).toThrow(/trial.adaptedTo cannot be/);
});
