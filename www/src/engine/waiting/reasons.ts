import { errorsOf } from '../error.js';

/**
 * The errors of `submit`, `waitFor` and `advance`. They are separate from the engine's other errors, so that a recorded figure does not
 * download them.
 */
export const WAITING = {
  submitWithoutLeader: ['refused', 'there is no running leader: first call waitFor(() => cluster.leader())'],
  notAGoal: ['invalidArgument', 'goal must be a function, a condition or the result of submit(), got {got}'],
  outcomeAsGoal: [
    'invalidArgument',
    'the outcome of an action does not identify an entry: send the request with submit(), and pass its result',
  ],
  asyncGoal: ['invalidArgument', 'goal must not be async or return a promise, because waitFor() runs synchronously'],
  goalNotReached: [
    'timedOut',
    'the goal was not reached within {ms} ms: look for crashed servers and cut links, or raise options.withinMs',
  ],
  goalNeedsDeliveries: [
    'timedOut',
    'the goal was not reached within {ms} ms, and messages are held ({count}): deliver them with deliver() or deliverAll()',
  ],
  goalTakesTooManySteps: ['timedOut', 'the goal was not reached within {steps} steps: call waitFor() again to go on'],
  timeTakesTooManySteps: [
    'timedOut',
    'the run stopped at {ms} ms, because one call executes at most {steps} steps: call {call} to go on',
  ],
  submissionNeedsDeliveries: [
    'timedOut',
    'entry {index} cannot complete without a delivery, and waitFor() delivers no held message: call deliverAll() first',
  ],
  submissionOfOtherBranch: [
    'invalidArgument',
    'entry {index} was submitted on branch {branch}, and the current branch does not have that request: call switchBranch({branch}), or submit the request again',
  ],
  submissionLost: [
    'timedOut',
    'entry {index} of term {term} can never be committed, because another leader has replaced it: submit the request again',
  ],
} as const;

export const waitingError = errorsOf(WAITING);
