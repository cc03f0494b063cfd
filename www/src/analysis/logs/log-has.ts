// Whether a log has an entry. `holding` adds the snapshot and the disk, with code that a recorded figure must not download.

import type { RunState } from '../../engine/run.js';

/** After a wipe or a forced recovery, two leaders may share a term, so only the text tells their entries apart. */
export interface EntryId {
  index: number;
  term: number;
  /** Unknown if only a snapshot has the entry. Any text then matches. */
  text?: string | undefined;
}

export const isSameEntry = (own: EntryId | undefined, { term, text }: EntryId): boolean =>
  own?.term === term && own.text === (text ?? own.text);

/** `undefined` if only a snapshot covers that index. */
export function logHas(state: Pick<RunState, 'log'>, server: number, entry: EntryId): boolean | undefined {
  const { entries, lastIncludedIndex } = state.log(server, entry.index, 1);
  const own = entries.find(({ index }) => index === entry.index);
  return !own && entry.index <= lastIncludedIndex ? undefined : isSameEntry(own, entry);
}
