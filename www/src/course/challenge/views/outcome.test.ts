import { expect, test } from 'vitest';
import { testSample } from '../../../../testing/sample.js';
import { en } from '../../../i18n/en/index.js';
import { Attempt, type Challenge, checkedChallenge } from '../index.js';
import { outcomeOf } from './outcome.js';

const files = import.meta.glob('../../../../../content/challenges/**/*.yaml', { eager: true, import: 'default' });
const challenges = Object.values(files).map(checkedChallenge);
const start = (id: string) => Attempt.start(challenges.find((one) => one.id === id) as Challenge);
const outcomes = (attempt: Attempt, isSecret = false) =>
  attempt.moves.map((_, i) => outcomeOf({ attempt, isSecret }, i, en));

test('a lost election says why, unless the rule is secret', async () => {
  const attempt = await start('elect-s3');
  attempt.replay([{ type: 'timeout', server: 3 }, ...attempt.challenge.solution.slice(1, 2)]);
  expect(outcomes(attempt)).toEqual(['', expect.stringMatching(/^S2 refuses .* more up-to-date log\.$/)]);
  expect(outcomes(attempt, true)).toEqual(['', '']);
  attempt.dispose();
});

testSample(challenges.map(({ id }) => id))('%s is silent at a question, and still gets solved', async (id) => {
  const attempt = await start(id);
  for (const move of attempt.challenge.solution) {
    const text = outcomes(attempt).join('');
    if (move.type === 'answer') expect(text).toBe('');
    attempt.replay([move]);
  }
  expect(outcomes(attempt).join(' ')).not.toMatch(/undefined|NaN/);
  expect(attempt.status.solved).toBe(true);
  attempt.dispose();
});
