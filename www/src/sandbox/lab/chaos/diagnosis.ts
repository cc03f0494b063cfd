import type { Diagnosis, RuleName } from '../../../analysis/index.js';

/** The results of a failed trial, worst first. `unexplained`: no rule that is off allows it, so it points to a bug. */
export const RESULTS = ['unexplained', 'harm', 'violation', 'expected'] as const;
export type Result = (typeof RESULTS)[number];

export function resultOf({ severity, allowedBy }: Diagnosis): Result {
  if (allowedBy.length === 0) return 'unexplained';
  return severity === 'progress' ? 'expected' : severity;
}

/** For each rule, the lesson that shows what goes wrong without it. */
export const RULE_LESSONS: Record<RuleName, string> = {
  persistVote: 'forget-the-vote',
  persistTerm: 'forget-the-term',
  persistLog: 'ack-before-fsync',
  majority: 'split-brain',
  randomisedTimeout: 'split-vote',
  redrawTimeout: 'redraw-every-time',
  stepDownOnHigherTerm: 'old-terms-are-ignored',
  preVote: 'rejoining-disrupts',
  checkQuorum: 'one-way-link',
  voteStickiness: 'removed-server-disrupts',
  electionRestriction: 'election-restriction',
  consistencyCheck: 'consistency-check',
  fastBackup: 'fast-backup',
  truncateOnConflict: 'only-truncate-on-conflict',
  commitCurrentTermOnly: 'figure-8',
  noOp: 'why-no-op',
  flowControl: 'runaway-leader',
  readIndex: 'stale-read',
  retainSuffix: 'stale-snapshot',
  jointConsensus: 'two-majorities',
  noOpBeforeConfig: 'one-at-a-time-bug',
  catchUpBeforeVote: 'catch-up-first',
  honestNodes: 'byzantine',
  copyOnWrite: 'copy-on-write',
  groupCommit: 'fsync-ceiling',
  clientSessions: 'executed-twice',
  sessionGuarantee: 'zookeeper-sessions',
};
