// Says in one sentence who did what in a step, and why. Import it on demand: figures must not download it.

import type { Run } from '../engine/run.js';
import { languageIn } from '../util/language.js';
import { describeElection, describeNewTerm } from './elections.js';
import { describeFault } from './faults.js';
import { describeMembership } from './membership.js';
import { type Phrase, say } from './phrases.js';
import { describeRequest } from './reads.js';
import { describeAcknowledgement, describeReplication } from './replication.js';
import { describeIgnored, describeRoutine } from './routine.js';
import { describeSnapshot } from './snapshots.js';
import { Step, type StepStrings } from './step.js';

/** What a server may do in a step, the most important first. */
const SUBJECTS: readonly ((step: Step) => Phrase | undefined)[] = [
  describeElection,
  describeMembership,
  describeSnapshot,
  describeReplication,
  describeNewTerm,
  describeRequest,
  (step) => step.quote('caughtUp', 'transferRequested', 'transferStarted', 'transferAborted', 'logCompacted'),
  describeIgnored,
  describeAcknowledgement,
  describeRoutine,
];

/** The sentence for a recorded step of the current branch. The run must have all its events, and does not move. */
export function describeStep(run: Run, number: number, t: StepStrings): string {
  const sentence =
    number === 0 ? say('Nothing has happened yet.', '运行尚未开始。') : sentenceOf(new Step(run, number, t));
  return sentence[languageIn(t.tag)];
}

function sentenceOf(step: Step): Phrase {
  return (
    describeFault(step) ??
    describeServer(step) ??
    step.quote('refused', 'returned', 'snapshotBegun', 'duplicated', ...step.events.map(({ kind }) => kind)) ??
    say('Nothing changes in this step.', '这一步没有任何变化。')
  );
}

function describeServer(step: Step): Phrase | undefined {
  // One action may deliver several messages. The sentence is then about that action.
  if (step.id === 0 || step.all('delivered').length > 1) return undefined;
  for (const describe of SUBJECTS) {
    const sentence = describe(step);
    if (sentence) return sentence;
  }
  return undefined;
}
