import type { RuleName } from '../index.js';

/** Without one of these, a run can violate safety. The other rules affect only availability or speed, or belong to clients. */
const SAFETY_RULES: ReadonlySet<RuleName> = new Set([
  'persistVote',
  'persistTerm',
  'persistLog',
  'majority',
  'stepDownOnHigherTerm',
  'electionRestriction',
  'consistencyCheck',
  'truncateOnConflict',
  'commitCurrentTermOnly',
  'readIndex',
  'retainSuffix',
  'jointConsensus',
  'noOpBeforeConfig',
  'honestNodes',
]);

/** Whether a run without this rule is "modified Raft". */
export const isSafetyRule = (name: RuleName): boolean => SAFETY_RULES.has(name);
