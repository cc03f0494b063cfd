// What becomes of the entries of writes, and of logs as a whole: commits, removals and snapshots.

import type { Run } from '../../engine/run.js';
import { stateAt } from '../events/step-events.js';
import { type EntryId, logHas } from '../logs/log-has.js';
import type { Emit, Handlers, Leaders, ReadEvent, WriteEntry } from './types.js';

/** This many of the latest committed entries are watched for a removal. */
const WATCHED_COMMITS = 64;

/** `committedTerm` is the highest term of a committed entry before the first event. */
export function readEntries(
  run: Run,
  emit: Emit,
  leaders: Leaders,
  committedTerm: number,
): { handlers: Handlers; track(entry: WriteEntry): void } {
  const uncommitted = new Map<WriteEntry, { isSuperseded: boolean; isRemoved: boolean }>();
  let committed: WriteEntry[] = [];
  let decidedTerm = committedTerm;
  const hadBefore = ({ step, server }: ReadEvent, entry: EntryId): boolean | undefined =>
    logHas(stateAt(run, step - 1), server, entry);

  /** A removal alone decides nothing, because another copy may still be committed (Figure 8). */
  function decide(): void {
    for (const [entry, state] of uncommitted) {
      if (entry.term >= decidedTerm) continue;
      if (!state.isSuperseded) emit('superseded', entry);
      state.isSuperseded = true;
      if (state.isRemoved && uncommitted.delete(entry)) emit('overwritten', entry);
    }
  }

  function remove(isRemoved: (entry: WriteEntry) => boolean | undefined, isLost = isRemoved): void {
    for (const [entry, state] of uncommitted) state.isRemoved ||= Boolean(isRemoved(entry));
    const lost = committed.filter(isLost);
    committed = committed.filter((entry) => !lost.includes(entry));
    for (const entry of lost) emit('lost', entry);
    decide();
  }

  const handlers: Handlers = {
    commitAdvanced(event) {
      const { server, data } = event;
      const term = leaders.get(server)?.term;
      if (term === undefined) return;
      for (const entry of uncommitted.keys()) {
        if (entry.index <= data.from || entry.index > data.to) continue;
        if (!(entry.server === server && entry.term === term) && !hadBefore(event, entry)) continue;
        uncommitted.delete(entry);
        if (committed.push(entry) > WATCHED_COMMITS) committed.shift();
        emit('committed', entry);
      }
      decidedTerm = Math.max(decidedTerm, term);
      decide();
    },
    entriesTruncated(event) {
      const { first, last } = event.data;
      remove((entry) => first <= entry.index && entry.index <= last && hadBefore(event, entry));
    },
    snapshotInstalled(event) {
      const { server, cause, data } = event;
      const [delivery] = cause === null ? [] : run.events({ since: cause, limit: 1 });
      const sender = delivery?.kind === 'delivered' ? delivery.data.from : 0;
      if (sender) emit('snapshotInstalled', { server, sender });
      if (data.keptSuffix) return;
      // A snapshot does not list its entries. It lacks those of other terms that its sender lacked when it was elected.
      const leader = leaders.get(sender);
      const omitted = committed.filter(
        (entry) => leader && entry.term < leader.term && logHas(stateAt(run, leader.step), sender, entry) === false,
      );
      remove(
        (entry) => hadBefore(event, entry),
        (entry) => omitted.includes(entry) && (hadBefore(event, entry) ?? entry.server === server),
      );
    },
    logCompacted: ({ server }) => emit('compacted', { server }),
  };

  function track(entry: WriteEntry): void {
    uncommitted.set(entry, { isSuperseded: false, isRemoved: false });
    emit('appended', entry);
    decide();
  }

  return { handlers, track };
}
