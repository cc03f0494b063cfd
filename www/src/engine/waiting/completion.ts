// Decides from the leader's state whether a submission is complete, or lost.

import type { Cluster } from '../cluster.js';
import { ALL_EVENTS } from '../last-events.js';
import { isSubmittedEntry } from './entry-identity.js';
import { waitingError } from './reasons.js';
import type { Submission } from './submit.js';

/** Returns a check to call before each step. It throws once the entry can no longer be committed. */
export function completionOf(cluster: Cluster, submission: Submission): () => boolean {
  // Finding the term of a compacted entry replays part of the run, so it is done only once.
  let isCommitted = false;
  return () => {
    const leader = cluster.leader();
    if (leader === null || cluster.frame().header.step < submission.step) return false;
    isCommitted ||= hasCommitted(cluster, leader, submission);
    return isCommitted && (!submission.change || hasFinishedChange(cluster, leader, submission));
  };
}

function hasCommitted(cluster: Cluster, leader: number, submission: Submission): boolean {
  const { index, term } = submission;
  const commitIndex = cluster.frame().servers[leader - 1]?.commitIndex ?? 0;
  const isReached = commitIndex >= index;
  const found = committedTerm(cluster, leader, Math.min(index, commitIndex), term);
  // Terms only rise along a log, so a committed entry of a later term also rules out every index after it.
  const isLost = isReached ? found !== term || !isSubmittedEntry(cluster, leader, submission) : found > term;
  if (isLost) throw waitingError('submissionLost', { index, term });
  return isReached;
}

/** The term of an entry that the leader has committed. `submitted` is the term in which an entry was appended at this index. */
function committedTerm(cluster: Cluster, leader: number, index: number, submitted: number): number {
  const { entries, lastIncludedIndex, lastIncludedTerm } = cluster.log(leader, index, 1);
  if (index > lastIncludedIndex) return entries[0]?.term ?? 0;
  // A snapshot that ends in the submitted term holds all earlier entries of that term (Log Matching), and one that ends in
  // an earlier term holds none.
  if (index === lastIncludedIndex || lastIncludedTerm <= submitted) return lastIncludedTerm;
  return compactedTerm(cluster, index);
}

/** The term of a compacted entry, from the log that a leader had just before it committed that index. */
function compactedTerm(cluster: Cluster, index: number): number {
  const commits = cluster
    .lastEvents({ kinds: ['commitAdvanced'], limit: ALL_EVENTS })
    .flatMap(({ kind, data, step, server }) =>
      kind === 'commitAdvanced' && data.from < index && index <= data.to && server ? { step, server } : [],
    );
  // With a rule switched off, a later leader may have committed another entry there. The oldest commit is always a leader's,
  // also if that leader removed itself in the same step.
  const commit =
    commits.find(({ step, server }) => cluster.at(step).inspect(server).role === 'leader') ?? commits.at(-1);
  if (!commit) return 0;
  const { step, server } = commit;
  const [entry] = cluster.at(step - 1).log(server, index, 1).entries;
  // A single voter appends and commits in one step.
  return entry?.term ?? cluster.at(step).inspect(server).currentTerm;
}

/** Whether the leader would accept the next change, and would promote the learners that this one has added. */
function hasFinishedChange(cluster: Cluster, leader: number, { index, change, joining = [] }: Submission): boolean {
  const { commitIndex, configuration, progress } = cluster.inspect(leader);
  if (commitIndex < index || configuration.joint) return false;
  const uncommitted = cluster.log(leader, commitIndex + 1).entries;
  if (uncommitted.some(({ kind }) => kind !== 'command')) return false;
  const added = change && 'addLearner' in change ? [change.addLearner] : joining;
  return progress.every(({ server, catchUp }) => !added.includes(server) || (catchUp?.caughtUp ?? true));
}
