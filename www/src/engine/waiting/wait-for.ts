// Steps a cluster until a goal is reached, and throws if it is not.

import type { Condition } from '../../generated/glue.js';
import * as is from '../arguments.js';
import type { Cluster } from '../cluster.js';
import type { RaftError } from '../error.js';
import { completionOf } from './completion.js';
import { needsDeliveries } from './deliveries.js';
import { waitingError } from './reasons.js';
import { checkedSubmission, type Submission } from './submit.js';

export interface WaitOptions {
  /** The limit in simulated milliseconds. Default: 10,000. */
  withinMs?: number;
}

export type Goal = Condition | Submission | (() => unknown);

const DEFAULT_WITHIN_MS = 10_000;
/** Ends a wait in which little or no simulated time passes. */
const MAX_STEPS = 1_000_000;

/** Returns the truthy value of a goal that is a function. For another goal, it returns nothing. */
export function waitFor(cluster: Cluster, goal: Goal, options: WaitOptions): unknown {
  const check = checkOf(cluster, goal);
  const { withinMs = DEFAULT_WITHIN_MS } = is.object({ withinMs: is.amount })(options, 'options');
  const deadlineMs = cluster.frame().header.timeMs + withinMs;
  let hasTimeLeft = true;
  for (let steps = 0; ; steps++) {
    const value = check();
    if (typeof Object(value).then === 'function') throw waitingError('asyncGoal', {}, { path: 'goal' });
    if (value) return typeof goal === 'function' ? value : undefined;
    if (!hasTimeLeft) throw timeoutError(cluster, withinMs);
    if (steps === MAX_STEPS) throw waitingError('goalTakesTooManySteps', { steps });
    hasTimeLeft = stepUntil(cluster, deadlineMs);
  }
}

function checkOf(cluster: Cluster, goal: Goal): () => unknown {
  if (typeof goal === 'function') return goal;
  const has = (key: string): boolean => key in Object(goal);
  if (has('type')) return () => cluster.runUntil(goal as Condition, { maxSteps: 0 }).held;
  if (has('firstEvent') || has('index')) return submissionCheck(cluster, checkedSubmission(cluster, goal, 'goal'));
  throw waitingError('notAGoal', { got: is.describe(goal) }, { path: 'goal' });
}

function submissionCheck(cluster: Cluster, submission: Submission): () => boolean {
  const isComplete = completionOf(cluster, submission);
  return () => {
    if (isComplete()) return true;
    if (needsDeliveries(cluster, submission))
      throw waitingError('submissionNeedsDeliveries', { index: submission.index });
    return false;
  };
}

/** Executes the next step if it is due by the deadline, and says whether it did. Otherwise the time until then passes. */
function stepUntil(cluster: Cluster, deadlineMs: number): boolean {
  const { nextTimeMs, timeMs } = cluster.frame().header;
  const isScheduled = nextTimeMs >= 0;
  if (isScheduled && nextTimeMs <= deadlineMs) return cluster.step();
  if (isScheduled && timeMs < deadlineMs) cluster.advanceTo(deadlineMs);
  return false;
}

function timeoutError(cluster: Cluster, ms: number): RaftError {
  const count = cluster.messages({ payloads: false }).filter(({ held }) => held).length;
  return count > 0 ? waitingError('goalNeedsDeliveries', { ms, count }) : waitingError('goalNotReached', { ms });
}
