// The tasks and puzzles of the path need only what the lessons before them have taught, and goals agree with the picture.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readPuzzle, readPuzzles, readTask } from '../../tools/scripts/site/challenge-files.mjs';
import { readCurriculum } from '../../tools/scripts/site/course.mjs';
import { readLesson } from '../../tools/scripts/site/lesson-files.mjs';
import { untaughtAt } from '../../tools/scripts/site/path.mjs';
import { countBits, ROLE_NAMES } from '../../www/src/analysis/index.js';
import { can } from '../../www/src/engine/run.js';
import type { Lesson } from '../../www/src/scenario/lessons/lesson.js';
import { Attempt } from './attempt.js';
import { checkedChallenge } from './shape.js';

const curriculum = readCurriculum();
const { core, puzzles, marks, chapters } = curriculum;

/** Every English or Chinese text in a file. */
const textsIn = (value: unknown): string[] =>
  Object.entries(Object(value)).flatMap(([key, field]) =>
    typeof field === 'object' ? textsIn(field) : key === 'en' || key === 'zh' ? [String(field)] : [],
  );

const CONCEPTS = /\b[a-z]+[A-Z]\w+|\b(?:term|index|snapshot|learner|checker|lease)(?=s?\b)|任期|索引|快照/g;
/** The moves that a lesson's scenario must have shown. The others are faults and requests, which explain themselves. */
const PROTOCOL_MOVES = ['snapshot', 'changeMembership', 'transferLeadership'];

const stops = core.flatMap((lesson, i) =>
  [readTask(lesson), ...(puzzles[lesson] ?? []).map(readPuzzle)]
    .map(checkedChallenge)
    .map((challenge) => ({ challenge, id: challenge.id, before: core.slice(0, i + 1) })),
);

test.for(stops)('$id needs only what the path has taught', async ({ challenge, before }) => {
  const taught = before.flatMap((id) => textsIn(readLesson(id))).join(' ');
  const concepts = textsIn(challenge).join(' ').match(CONCEPTS) ?? [];
  expect(concepts.filter((concept) => !taught.includes(concept))).toEqual([]);

  const scripts = before.map((id) => readFileSync(new URL(`../../scenarios/${id}.json`, import.meta.url), 'utf8'));
  const isShown = (type: string) => scripts.some((json) => json.includes(`"type": "${type}"`));
  expect(challenge.allow.filter(({ type }) => PROTOCOL_MOVES.includes(type) && !isShown(type))).toEqual([]);

  const attempt = await Attempt.start(challenge);
  const rules = can(attempt.run, 'raft') ? attempt.run.rules() : [];
  attempt.dispose();
  expect(rules.filter(({ name }) => /preVote|checkQuorum|voteStickiness/.test(name))).toMatchObject(
    Array(3).fill({ on: false }),
  );
});

test.for(Object.entries(marks))('the mark %s is hidden until the step that names it', ([mark, { lesson, step }]) => {
  const text = (readLesson(lesson) as Lesson).runs.main?.steps[step - 1]?.en;
  expect(text).toContain(mark === 'messageName' ? 'AppendEntries' : mark);
  expect(untaughtAt(curriculum, lesson, step - 1).split(' ')).toContain(mark);
  expect(untaughtAt(curriculum, lesson, step).split(' ')).not.toContain(mark);
});

test('a lesson off the path hides nothing', () => {
  expect(untaughtAt(curriculum, 'two-servers', 0)).toBe('');
});

const NUMBERS = ['no', 'one', 'two', 'three', 'four', 'five'];
const aboutVotes = [...readPuzzles(), ...chapters.flatMap(({ lessons }) => lessons.map(readTask))]
  .map(checkedChallenge)
  .filter(({ goal }) => JSON.stringify(goal).includes('"voted"'));

test.for(aboutVotes)('$id counts no vote that the stage does not show', async (challenge) => {
  const attempt = await Attempt.start(challenge);
  const disagreeing: string[] = [];
  for (const move of challenge.solution) {
    const before = attempt.status.parts;
    attempt.play(move);
    const candidates = attempt.run.frame().servers.filter(({ role }) => ROLE_NAMES[role] === 'candidate');
    const shown = candidates.map(({ votesGranted }) => NUMBERS[countBits(votesGranted)]);
    // What has just been ticked, and the question that has just appeared.
    const said = challenge.goal.filter((part, i) => {
      const status = attempt.status.parts[i];
      return status !== before[i] && status === ('answer' in part ? 'current' : 'met');
    });
    for (const { en } of said) {
      const [, count] = /\b(two|three|four|five) votes\b/.exec(en) ?? [];
      if (count && !shown.includes(count)) disagreeing.push(en);
    }
  }
  attempt.dispose();
  expect(disagreeing).toEqual([]);
});
