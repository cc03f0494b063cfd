// Reading a log that may start after a snapshot.

import type { Call, Entry, NodeState, Snapshot, Stored } from '../types.js';

export const NO_SNAPSHOT: Snapshot = { index: 0, term: 0, data: null };

export const EMPTY: NodeState = {
  role: 'follower',
  currentTerm: 0,
  votedFor: null,
  log: [],
  snapshot: NO_SNAPSHOT,
  lastIndex: 0,
  lastTerm: 0,
  commitIndex: 0,
};

export const entryAt = ({ log, snapshot }: Stored, index: number): Entry | undefined =>
  index > snapshot.index ? log[index - snapshot.index - 1] : undefined;

/** `undefined` after the end of the log and before the last entry of the snapshot. */
export const termAt = (state: Stored, index: number): number | undefined =>
  index === state.snapshot.index ? state.snapshot.term : entryAt(state, index)?.term;

/** Whether the log has this entry. A snapshot counts for all entries before its last, which are committed: no disk is wiped here. */
export const holds = (state: Stored, index: number, term: number | undefined): boolean =>
  index < state.snapshot.index || (index <= state.lastIndex && termAt(state, index) === term);

export const isSame = (a: unknown, b: unknown): boolean =>
  a === b || (typeof a === 'object' && JSON.stringify(a) === JSON.stringify(b));

export const isSameEntry = (a: Entry | undefined, b: Entry | undefined): boolean =>
  a?.term === b?.term && isSame(a?.command, b?.command);

/** The first index of `before` that `after` has lost or changed, apart from compaction. */
export function firstRemoved(before: Stored, after: Stored): number | undefined {
  if (before.log === after.log && before.snapshot === after.snapshot) return undefined;
  for (let index = Math.max(before.snapshot.index, after.snapshot.index) + 1; index <= before.lastIndex; index++)
    if (!isSameEntry(entryAt(before, index), entryAt(after, index))) return index;
  return undefined;
}

/** The first index of `after` that `before` did not have; past the end of the log if there is none. */
export const firstAdded = (before: Stored, after: Stored): number =>
  firstRemoved(before, after) ?? Math.max(before.lastIndex, after.snapshot.index) + 1;

/** The state machine's data after one more command: its commands, separated by spaces. */
export const dataAfter = (data: unknown, command: unknown): unknown =>
  command === null ? data : `${data} ${command}`.trimStart();

/** Whether the call handled a request of the leader of the server's term. */
export const isFromLeader = ({ packet, after }: Call): boolean =>
  (packet?.message.type === 'AppendEntries' || packet?.message.type === 'InstallSnapshot') &&
  packet.message.term === after.currentTerm;
