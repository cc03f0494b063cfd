const range = (first: number, last: number): string => (first === last ? `${first}` : `${first}–${last}`);

/** What the Sandbox's logs say about entries that have no cell. */
export const logOverview = {
  /** The name of an overview's column, whose visible heading may be abridged. */
  heading: (first: number, last: number): string => `${first === last ? 'Index' : 'Indexes'} ${range(first, last)}`,
  hint: 'Click, scroll or use the arrow keys to show these entries.',
  /** What a band says to a screen reader, and in its tooltip. */
  band: (place: string, facts: readonly string[]): string => `${place} ${facts.join(', ')}`,
  entries: (count: number, firstTerm: number, lastTerm: number): string =>
    `${count} ${count === 1 ? 'entry' : 'entries'} of ${firstTerm === lastTerm ? `term ${firstTerm}` : `terms ${firstTerm} to ${lastTerm}`}`,
  termFrom: (term: number, index: number): string => `term ${term} from index ${index}`,
  committedThrough: (index: number): string => `committed through ${index}`,
  noEntries: 'no entries',
  conflict: (index: number): string => `conflicting from index ${index}`,
  end: (index: number): string => `the log ends at ${index}`,
  snapshot: 'snapshot',
  /** Why the line below the logs mentions some entries. */
  why: {
    overwritten: (first: number, last: number, names: readonly string[]): string =>
      `Overwritten at ${range(first, last)} on ${names.join(', ')}`,
    conflict: (first: number, last: number, names: readonly string[]): string =>
      `Conflict at ${range(first, last)} on ${names.join(', ')}`,
    violation: (index: number): string => `Violation at ${index}`,
    selected: (index: number, _: number, [name]: readonly string[]): string => `Selected at ${index} on ${name}`,
    change: (index: number): string => `Unfinished change at ${index}`,
  },
  beforeEntries: (why: string): string => `${why}:`,
  overwrittenEntry: (term: number, text: string, remark: string): string =>
    `term ${term}, ${text}${remark && `, ${remark}`}`,
  /** The line has no room for so many further mentions. */
  more: (count: number): string => `and ${count} more`,
};
