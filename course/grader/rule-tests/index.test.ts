import { existsSync } from 'node:fs';
import { expect, test } from 'vitest';
import { ALGORITHM_RULES } from '../../../www/src/analysis/algorithm/rules.js';
import { runScript } from '../replay.js';
import { SCHEDULES } from '../schedules.js';
import { edited, STARTER, solution } from '../testing/sources.js';
import type { ScriptedTest } from '../types.js';
import { RULE_TESTS } from './index.js';

const ALL = [...RULE_TESTS, ...SCHEDULES];
const named = (id: string) => ALL.find((each) => each.id === id) as ScriptedTest;

test('ids are unique', () => {
  expect(new Set(ALL.map(({ id }) => id)).size).toBe(ALL.length);
});

test('every rule of Figures 2 and 13 has a test', () => {
  const untested = ALGORITHM_RULES.filter(
    ({ id, group }) => group !== 'extensions' && !ALL.some(({ rule }) => rule === id),
  );
  // `commit-majority` covers the first, and a snapshot is sent whole.
  expect(untested.map(({ id }) => id)).toEqual(['advanceCommit', 'snapshotChunk']);
});

test('every test names a lesson that exists, and has its texts in both languages', () => {
  for (const { title, lesson } of ALL) {
    expect(existsSync(new URL(`../../content/lessons/${lesson}.yaml`, import.meta.url)), lesson).toBe(true);
    expect(title.en).not.toMatch(/\p{Script=Han}/u);
    expect(title.zh).toMatch(/\p{Script=Han}/u);
  }
});

test('the first test tells the owner of the starter file what to write', () => {
  expect(runScript(STARTER, RULE_TESTS[0] as ScriptedTest)?.hint?.en).toContain("ctx.setTimer('election'");
});

test.each([
  ['old-acknowledgement', ['onAppendEntriesReply', ' || reply.term !== this.currentTerm', ''], 'Ignore a reply'],
  ['old-match-index', ['becomeLeader', 'matchIndex[peer] = 0', 'matchIndex[peer] ??= 0'], 'every matchIndex to 0'],
  ['figure-8', ['advanceCommitIndex', 'this.termAt(index) !== this.currentTerm', 'false'], 'term'],
] as const)('the schedule %s reaches its bug and names the cause', (id, edit, hint) => {
  expect(runScript(edited(solution(2), [[...edit]]), named(id))?.hint?.en).toContain(hint);
});

test('an exception has its own hint, whichever test meets it', () => {
  const source = edited(solution(1), [['becomeLeader', '{', '{ null.x;']]);
  expect(runScript(source, named('heartbeats'))?.hint?.en).toMatch(/^Debug this call/);
});

test.each(['RequestVoteReply', 'AppendEntriesReply', 'RequestVote'])(
  'a leader that %s deposes needs more than the timer of its election',
  (type) => {
    const source = edited(solution(2), [
      ['becomeLeader', "this.ctx.clearTimer('election');", ''],
      ['onTimer', '{', "{ if (name === 'election' && this.role === 'leader') return;"],
      ['onMessage', '{', '{ this.type = message.type;'],
      ['enterTerm', 'this.resetElectionTimer();', `if (this.type !== '${type}') this.resetElectionTimer();`],
    ]);
    expect(runScript(source, named('step-down-timer'), 2)?.code).toBe('noElectionTimer');
  },
);

test.each([
  [
    'leave a refusal unanswered',
    edited(solution(4), [
      ['onMessage', '{', '{ if (message.term < this.currentTerm) return;'],
      ['onRequestVote', 'this.ctx.send', 'if (voteGranted) this.ctx.send'],
    ]),
  ],
  [
    'disregard a candidate while it has a leader',
    edited(solution(4), [
      ['followLeader', '{', '{ this.heardMs = this.ctx.now();'],
      [
        'onMessage',
        '{',
        "{ if (message.type === 'RequestVote' && (this.role === 'leader' || this.ctx.now() - this.heardMs < 150)) return;",
      ],
    ]),
  ],
  ['choose a slower timing', solution(4).replace(/(_MS = \d+);/g, '$1 * 10;')],
])('a node may %s', (_, source) => {
  expect(ALL.flatMap((each) => runScript(source, each, 4)?.text.en ?? [])).toEqual([]);
});
