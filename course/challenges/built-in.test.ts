import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { testSample } from '../../www/testing/sample.js';
import { scanFolder } from '../../www/testing/scan.js';
import { sampledInCi, sized } from '../../www/testing/sized.js';
import { Attempt } from './attempt.js';
import { builtInProblems, playProblems } from './check.js';
import { describeMove } from './describe.js';
import { Random } from './exercises/random.js';
import { decodeMoves, encodeMoves } from './link.js';
import { readChallenge } from './read.js';
import { checkedChallenge } from './shape.js';

const root = new URL('../../', import.meta.url);
const namesIn = (folder: string) => scanFolder(new URL(folder, root), /\.yaml$/).map((name) => name.slice(0, -5));
const textOf = (id: string) =>
  readFileSync(new URL(`course/content/challenges/${id.replace(/^task-/, 'tasks/')}.yaml`, root), 'utf8');

const lessons = namesIn('course/content/lessons');
const puzzles = namesIn('course/content/challenges');
const ids = [...puzzles, ...namesIn('course/content/challenges/tasks').map((name) => `task-${name}`)];
const parsed = import.meta.glob('../content/challenges/**/*.yaml', { eager: true, import: 'default' });
const challenges = Object.values(parsed).map(checkedChallenge);

testSample(ids)('%s is solved by its solution, and neither by waiting nor with its rule on', async (id) => {
  const challenge = await readChallenge(textOf(id), { draft: true });
  expect([...(await playProblems(challenge)), ...builtInProblems(challenge, id)]).toEqual([]);
  expect(lessons).toEqual(expect.arrayContaining(challenge.lessons));
});

test('every lesson has a task, and there are at least 15 puzzles', () => {
  expect(namesIn('course/content/challenges/tasks')).toEqual(lessons);
  expect(puzzles.length).toBeGreaterThanOrEqual(15);
});

describe('no fixed way of answering is much better than chance', () => {
  const questions = challenges.flatMap(({ goal }) => goal.flatMap((part) => ('answer' in part ? [part.answer] : [])));
  type Options = (typeof questions)[number];
  const byLength = (language: 'en' | 'zh') => (options: Options) =>
    options.toSorted((a, b) => a[language].length - b[language].length);
  const starting = (word: RegExp) => (options: Options) => options.find(({ en }) => word.test(en));
  const ways: Record<string, (options: Options) => Options[number] | undefined> = {
    first: (options) => options[0],
    second: (options) => options[1],
    last: (options) => options.at(-1),
    'shortest in English': (options) => byLength('en')(options)[0],
    'longest in English': (options) => byLength('en')(options).at(-1),
    'shortest in Chinese': (options) => byLength('zh')(options)[0],
    'longest in Chinese': (options) => byLength('zh')(options).at(-1),
    yes: starting(/^Yes\b/),
    no: starting(/^No\b/),
  };

  test.for(Object.entries(ways))('%s', ([, choose]) => {
    const asked = questions.filter(choose);
    const right = asked.filter((options) => choose(options)?.correct).length;
    const chances = asked.map((options) => options.filter(({ correct }) => correct).length / options.length);
    const expected = chances.reduce((sum, p) => sum + p, 0);
    const deviation = Math.sqrt(chances.reduce((sum, p) => sum + p * (1 - p), 0));
    expect(right).toBeLessThanOrEqual(expected + 2.5 * deviation);
  });
});

const RANDOM_MOVES = sized({ ci: 10, full: 40 });

test.for(sampledInCi(challenges, { stride: 4 }))(
  '$id: any offered move can be played, undone and replayed',
  { tags: 'full' },
  async (challenge) => {
    const [wandering, replayed] = await Promise.all([Attempt.start(challenge), Attempt.start(challenge)]);
    const choices = new Random(1);
    const random = (below: number) => choices.between(0, below - 1);
    for (let i = 0; i < RANDOM_MOVES && wandering.position.step < wandering.start.step + 3_000; i++) {
      const offered = wandering.offered();
      for (const move of offered)
        expect(describeMove(move, 'en') + describeMove(move, 'zh')).not.toMatch(/undefined|[{}]/);
      // As a view does when it shows an earlier step.
      wandering.run.seek(random(wandering.position.step + 1));
      const move = offered[random(random(3) === 0 ? 3 : offered.length + 1)];
      if (move && random(5) > 0) wandering.play(move);
      else wandering.undo(1 + random(2));
    }
    replayed.replay(decodeMoves(encodeMoves(wandering.moves.map(({ move }) => move))));
    const outcome = (attempt: Attempt) => {
      const events = attempt.events().filter(({ kind }) => kind !== 'acted');
      const { status, position, run } = attempt;
      return [
        status,
        position.timeMs,
        attempt.offered(),
        run.history(),
        events.map(({ kind, timeMs }) => [kind, timeMs]),
      ];
    };
    expect(outcome(replayed)).toEqual(outcome(wandering));
    wandering.dispose();
    replayed.dispose();
  },
);
