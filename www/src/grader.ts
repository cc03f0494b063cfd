// `raft-playground/build`: the tests of the Build page, and the types of the interface that they test.

import { testsOf as listTests } from '../../course/grader/tests.js';
import { between, demand } from '../../course/grader/trial.js';
import type { Stage, TestInfo, Text } from '../../course/grader/types.js';
import type { RuleId } from './analysis/algorithm/rules.js';
import { ruleSentences as en } from './i18n/en/features/algorithm-rules.js';
import { ruleSentences as zh } from './i18n/zh/features/algorithm-rules.js';

export { describeAction } from '../../course/grader/actions.js';
export { type FailureFile, failureFile, type ModuleFailureFile } from '../../course/grader/failure-file.js';
export { grade } from '../../course/grader/grade.js';
export type * from '../../course/grader/interface.js';
export { record } from '../../course/grader/record.js';
export type {
  Action,
  Failure,
  GradeOptions,
  Handler,
  Problem,
  Progress,
  Recording,
  Report,
  Source,
  Stage,
  Style,
  Target,
  TestInfo,
  Text,
  TimedAction,
  Trial,
} from '../../course/grader/types.js';

/** The tests of a stage, in the order in which `grade` runs them. Throws a `TypeError` if there is no such stage. */
export function testsOf(stage: Stage): TestInfo[] {
  demand('stage', stage, between(1, 4));
  return structuredClone(listTests(stage));
}

/** The `rule` of a test or a failure, as the Algorithm panel words it. Throws a `TypeError` if there is no such rule. */
export function describeRule(rule: RuleId): Text {
  demand('rule', rule, () => Object.hasOwn(en, rule));
  return { en: en[rule], zh: zh[rule] };
}
