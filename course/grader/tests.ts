// The tests of each stage, in the order in which they run.

import { RULE_TESTS } from './rule-tests/index.js';
import { SCHEDULES } from './schedules.js';
import type { ScriptedTest, Stage, TestInfo, Trial } from './types.js';

export const CALM: TestInfo = {
  id: 'calm',
  group: 'calm',
  title: { en: 'Without faults, one leader stays', zh: '没有故障时，Leader 保持不变' },
  rule: 'heartbeat',
};

export const RANDOM: TestInfo = {
  id: 'random',
  group: 'random',
  title: { en: 'Random faults on 3, 4 and 5 servers', zh: '在 3、4、5 个节点上随机注入故障' },
};

export const scriptedTest = (id: string): ScriptedTest | undefined =>
  [...RULE_TESTS, ...SCHEDULES].find((test) => test.id === id);

export function testsOf(stage: Stage): TestInfo[] {
  const listed = (tests: readonly ScriptedTest[]) =>
    tests
      .filter((test) => test.stage <= stage)
      .map(({ id, group, title, rule, lesson }) => ({
        id,
        group,
        title,
        ...(rule && { rule }),
        ...(lesson && { lesson }),
      }));
  return [...listed(RULE_TESTS), CALM, ...listed(SCHEDULES), RANDOM];
}

/** A run without faults, to which a user can add actions. */
export const calmTrial = (stage: Stage, servers = 3, seed = 1): Trial => ({
  test: 'run',
  stage,
  servers,
  seed,
  actions: [],
  endMs: 3_000,
});
