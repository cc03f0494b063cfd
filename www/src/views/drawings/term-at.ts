import type { Run } from '../../engine/run.js';

/** The term of an entry in a server's log, or of the last one in its snapshot. */
export function termAt(run: Run, server: number, index: number): number | undefined {
  if (index === 0) return undefined;
  const { entries, lastIncludedIndex, lastIncludedTerm } = run.log(server, index, 1);
  return index === lastIncludedIndex ? lastIncludedTerm : entries.find((entry) => entry.index === index)?.term;
}
