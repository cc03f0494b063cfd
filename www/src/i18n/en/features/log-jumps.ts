import type { Reference } from '../../../scenario/presentation/log-cells.js';

/** Strings of the logs' controls, such as the form that goes to an index. */
export const logJumps = {
  details: 'Details',
  detailsHint: 'Show nextIndex, matchIndex, lastApplied and what is on disk',
  whyNot: 'Why is it not committed?',
  jumps: 'Go to a part of the logs',
  index: 'Index',
  go: 'Go',
  toCommit: 'Commit',
  toEnd: 'End',
  toConflict: (servers: number): string => (servers === 0 ? 'No conflict' : 'First conflict'),
  /** Follows the button that goes to the first conflict. */
  comparedWith: (reference: Reference): string =>
    reference.look === 'leader' ? `with leader S${reference.id}` : `with S${reference.id}, latest log`,
  comparison: (reference: Reference): string =>
    reference.look === 'leader'
      ? `The logs are compared with that of S${reference.id}: a follower deletes entries that conflict with the leader’s log (§5.3).`
      : `There is no leader. Among the servers that can be elected, S${reference.id} has the most up-to-date log: the highest last term, then the longest (§5.4.1). The others are compared with it.`,
  noIndex: (first: number, last: number): string => `The logs go from index ${first} to ${last}.`,
};
