import { expect, test } from 'vitest';
import { loadProgram } from './javascript/load.js';
import { record } from './record.js';
import { replay } from './replay.js';
import { runTrial } from './run.js';
import { shrink } from './shrink.js';
import { attack, randomTrial } from './simulation/adversary.js';
import { plantedBug } from './testing/bugs.js';
import { solution } from './testing/sources.js';
import type { Stage } from './types.js';

function firstFailure(source: string, stage: Stage) {
  for (let seed = 1; seed <= 50; seed++) {
    const trial = randomTrial(stage, seed);
    const { error } = runTrial(loadProgram(source), trial, { run: attack });
    if (error) return { trial, code: error.problem.code };
  }
  throw new Error('No trial failed.');
}

test.each([
  ['always-truncates', 2, 'truncatedWithoutConflict'],
  ['commits-an-old-term-by-counting', 2, 'commitOldTerm'],
  ['saved-only-when-the-log-grows', 3, 'logUnsaved'],
  ['snapshot-discards-a-matching-suffix', 4, 'suffixDiscarded'],
] as const)('random faults find %s, and it shrinks to actions that are all needed', (id, stage, wanted) => {
  const source = plantedBug(id);
  const { trial, code } = firstFailure(source, stage);
  expect(code).toBe(wanted);
  const small = shrink(loadProgram(source), trial, code);
  expect(small.actions.length).toBeLessThanOrEqual(Math.min(6, trial.actions.length));
  expect(small.endMs).toBeLessThan(1_000);
  expect(JSON.stringify(small)).not.toContain('"leader"');

  const { failure, hash } = replay(source, JSON.parse(JSON.stringify(small)));
  expect(failure).toMatchObject({ code, hash });
  expect(record(source, small).failure).toEqual(failure);
  expect(replay(solution(stage), small).failure).toBeNull();
  small.actions.forEach((_, at) => {
    expect(replay(source, { ...small, actions: small.actions.toSpliced(at, 1) }).failure?.code).not.toBe(code);
  });
});

test('a trial that does not fail is left as it is', () => {
  const trial = randomTrial(1, 1);
  expect(shrink(loadProgram(solution(1)), trial, 'twoLeaders')).toBe(trial);
});
