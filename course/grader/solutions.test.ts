import { describe, expect, test } from 'vitest';
import { describeSample } from '../../www/testing/sample.js';
import { sized } from '../../www/testing/sized.js';
import { grade } from './grade.js';
import { STAGES, STARTER, solution } from './testing/sources.js';
import { VARIANTS } from './testing/variants.js';
import type { Stage } from './types.js';

const FULL = { tags: 'full' };
const SOLUTION_TRIALS = sized({ ci: 50, full: 1_000 });
const VARIANT_TRIALS = sized({ ci: { earlier: 2, last: 10 }, full: { earlier: 50, last: 1_000 } });

function expectPass(source: string, stage: Stage, trials: number) {
  const report = grade(source, { stage, trials });
  expect(report.failure).toBeNull();
  expect(report).toMatchObject({ passed: true, trials, notes: [], incomplete: [] });
}

test('the starter file fails its first test, which says what to write', () => {
  const { tests, failure } = grade(STARTER, { stage: 1 });
  expect(tests[0]?.status).toBe('failed');
  expect(failure?.hint?.en).toContain("ctx.setTimer('election'");
});

describe.each(STAGES)('the solution of stage %i', (stage) => {
  test('passes its stage and those before it', () => {
    for (const each of STAGES.slice(0, stage)) expectPass(solution(stage), each, each === stage ? 10 : 1);
  });

  if (stage < 4)
    test('leaves the next stage to do', () => {
      expect(grade(solution(stage), { stage: (stage + 1) as Stage, trials: 0 }).passed).toBe(false);
    });

  test('passes many trials', FULL, () => expectPass(solution(stage), stage, SOLUTION_TRIALS));
});

describeSample(VARIANTS, 'from')('a node that $name', ({ from, source }) => {
  test('passes', () => {
    for (const stage of new Set<Stage>([from, 4])) expectPass(source(stage), stage, 2);
  });

  test('passes every stage, and many trials in the last', FULL, () => {
    for (const stage of STAGES.slice(from - 1))
      expectPass(source(stage), stage, VARIANT_TRIALS[stage === 4 ? 'last' : 'earlier']);
  });
});
