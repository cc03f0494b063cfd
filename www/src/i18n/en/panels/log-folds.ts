/** What a fold in the Sandbox's logs says to a screen reader, and in its tooltip. */
export const logFolds = {
  hint: 'Click a fold, or move into it with the arrow keys, to show its entries.',
  fold: (place: string, facts: readonly string[]): string => `${place} ${facts.join(', ')}`,
  entries: (count: number, firstTerm: number, lastTerm: number): string =>
    `${count} folded ${count === 1 ? 'entry' : 'entries'} of ${firstTerm === lastTerm ? `term ${firstTerm}` : `terms ${firstTerm} to ${lastTerm}`}`,
  noEntries: 'no entries',
  configurations: (indexes: readonly number[]): string => `configuration at ${indexes.join(', ')}`,
  conflict: (index: number): string => `conflicting from index ${index}`,
  overwritten: (first: number, last: number): string =>
    first === last ? `entry ${first} was overwritten` : `entries ${first} to ${last} were overwritten`,
  end: (index: number): string => `the log ends at ${index}`,
};
