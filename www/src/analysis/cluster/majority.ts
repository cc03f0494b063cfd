// Majorities in a run, whose rules may be switched off.

import type { RunState } from '../../engine/run.js';

export * from '../../engine/majority.js';

export const isRuleOn = (run: RunState, rule: string): boolean =>
  run.frame().header.rulesOff === 0 || !run.rules().some(({ name, on }) => name === rule && !on);

export const hasMajorityRule = (run: RunState): boolean => isRuleOn(run, 'majority');
