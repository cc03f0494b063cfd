/** Strings of the branches panel. */
export const branches = {
  treeLabel:
    'Branches of this run. Up and Down move, Left goes to the parent, Enter switches to a branch, F2 renames it, and Delete deletes it.',
  shown: 'current',
  steps: (from: number, to: number): string => `${from}–${to}`,
  stepsHint: (from: number, to: number): string => `Forks at step ${from} and ends at step ${to}`,
  only: 'This run has one branch. To create another, press Fork (F), or go back in time and act differently. You can then compare the two here.',
  rename: 'Rename',
  renameHint: 'Rename the current branch (F2)',
  nameOf: (name: string): string => `Name of ${name}`,
  remove: 'Delete',
  removeHint: 'Delete the current branch and its descendants (Delete). You can undo this.',
  keepFirst: 'The first branch cannot be deleted',
  removed: (name: string, others: number): string =>
    others === 0 ? `Deleted ${name}.` : `Deleted ${name} and ${others} ${others === 1 ? 'descendant' : 'descendants'}.`,
  undo: 'Undo',
  undoHint: 'Undo the last deletion (Ctrl+Z)',
  compareWith: 'Compare with',
  compareNone: 'None',
  sameSteps: (steps: number, at: string): string => `The branches are identical for ${steps} steps, until ${at}.`,
  sameSoFar: (steps: number, at: string): string =>
    `No difference: the branches are identical for ${steps} steps, until one of them ends at ${at}.`,
  eventsLabel: (a: string, b: string): string => `Events of ${a} and ${b} around the first difference`,
  firstDifference: 'first difference',
  alike: { same: 'identical', moved: 'same event at a different time', differs: 'different' },
  nothingHere: 'no event',
  goThere: (name: string, step: number): string => `Go to step ${step} of ${name}`,
  serversAt: 'Servers',
  atDifference: 'After the first difference',
  atEnds: 'At the end',
  serversLabel: (a: string, b: string): string => `Servers on ${a} and on ${b}`,
  serverFacts: (term: number, last: number, lastTerm: number, commit: number): string =>
    `term ${term} · log ${last === 0 ? 'empty' : `${last} (T${lastTerm})`} · commit ${commit}`,
};
