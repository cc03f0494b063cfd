// The rules that had an effect in some steps, and which of them a caption is most likely about.

import { explainStep } from '../../analysis/algorithm/explain.js';
import type { RuleId } from '../../analysis/algorithm/rules.js';
import type { Applied, Explanation } from '../../analysis/algorithm/types.js';
import type { Cluster } from '../../engine.js';

/** A rule that had an effect, in its step. */
export interface Effect {
  explanation: Explanation;
  applied: Applied;
}

/** Groups of rules. The first group that had an effect wins, and within a group the latest step. */
export type Outcomes = readonly (readonly RuleId[])[];

export const REFUSED_VOTE: RuleId[] = ['voteLog', 'voteOnce', 'stickiness', 'voteTerm'];
export const CAMPAIGN: RuleId[] = ['startElection', 'preVote', 'nonVoter'];
export const COMMIT: RuleId[] = ['advanceCommit', 'commitOwnTerm', 'commitMajority'];
export const REPAIR: RuleId[] = ['installSnapshot', 'truncate'];
export const STEP_DOWN: RuleId[] = ['leaveCluster', 'checkQuorum', 'higherTerm', 'yieldToLeader'];

/** The notable rules, the rarest first. */
export const NOTABLE: Outcomes = [
  ['leaveCluster'],
  ['winElection'],
  ['checkQuorum'],
  REPAIR,
  ['sendSnapshot'],
  ['configuration', 'catchUp', 'transfer'],
  COMMIT,
  ['compact', 'restore', 'readIndex', 'readOwnTerm', 'refuseRequest'],
  ['higherTerm', 'yieldToLeader', ...REFUSED_VOTE],
  ['startElection', 'preVote'],
  ['appendCommand', 'backUp', 'consistencyCheck', 'staleTerm', 'appendTerm', 'snapshotTerm', 'snapshotIsNew'],
];

/** The ranking for a wait, in which anything may happen, and for a caption of which nothing is known. */
export const RANKING: Outcomes = [
  ...NOTABLE,
  ['appendNew'],
  ['grantVote'],
  ['countVote', 'followCommit', 'apply', 'persistLog', 'persistVote', 'snapshotChunk', 'ignoreMessage'],
  ['nonVoter'],
];

export function effectsIn(cluster: Cluster, first: number, last: number): Effect[] {
  const steps = Array.from({ length: Math.max(0, last - first + 1) }, (_, at) => explainStep(cluster, first + at));
  return steps.flatMap((explanation) =>
    explanation.applied
      .filter((applied) => applied === explanation.decided || hasEffect(applied))
      .map((applied) => ({ explanation, applied })),
  );
}

/**
 * Whether a rule had an effect. A check that is switched off has none, nor has a follower's use of a configuration, which the leader
 * decided.
 */
function hasEffect({ rule, outcome, event, place }: Applied): boolean {
  if (place === null || place === 'useConfiguration') return false;
  return (
    outcome === 'done' || outcome === 'failed' || (outcome === 'off' && event !== null && rule !== 'consistencyCheck')
  );
}

export function best(effects: Effect[], outcomes: Outcomes): Effect | undefined {
  for (const rules of outcomes) {
    const matching = effects.filter(({ applied }) => rules.includes(applied.rule) && hasEffect(applied));
    const latest = matching.filter(({ explanation }) => explanation === matching.at(-1)?.explanation);
    const [found] = rules.flatMap((rule) => latest.filter(({ applied }) => applied.rule === rule));
    if (found) return found;
  }
  return undefined;
}
