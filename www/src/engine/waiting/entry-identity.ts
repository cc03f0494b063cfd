// Tells a submitted entry from another one with the same index and term. After a wipe, a term can have a second leader.

import type { Cluster } from '../cluster.js';
import { ALL_EVENTS } from '../last-events.js';
import type { EventView } from '../views.js';
import type { Submission } from './submit.js';

const searches = new WeakMap<Cluster, { branch: number; events: number; terms: number[] }>();

/** Whether the leader's entry, which has the submission's index and term, is the one that was submitted. */
export function isSubmittedEntry(cluster: Cluster, leader: number, { index, term, event }: Submission): boolean {
  const hasOneLeader = termsWon(cluster).filter((won) => won === term).length === 1;
  return hasOneLeader || originOf(cluster, leader, index, ALL_EVENTS) === event;
}

/** The term of each election that was won, up to the current step. Only the events since the last call are searched. */
function termsWon(cluster: Cluster): number[] {
  const { branch, events } = cluster.frame().header;
  const last = searches.get(cluster);
  const known = last?.branch === branch && last.events <= events ? last : { events: 0, terms: [] };
  const wins = cluster.lastEvents({ since: known.events, kinds: ['becomeLeader'], limit: ALL_EVENTS });
  const terms = [...known.terms, ...wins.flatMap(({ kind, data }) => (kind === 'becomeLeader' ? data.term : []))];
  searches.set(cluster, { branch, events, terms });
  return terms;
}

/** The event in which a leader appended the entry that `server` had at `index` before the event `until`. */
function originOf(cluster: Cluster, server: number, index: number, until: number): number | undefined {
  const stored = cluster
    .lastEvents({ server, until, kinds: ['entriesAppended', 'snapshotInstalled'], limit: ALL_EVENTS })
    .find(({ kind, data }) =>
      kind === 'entriesAppended'
        ? data.first <= index && index <= data.last
        : kind === 'snapshotInstalled' && index <= data.index,
    );
  const input = eventWithId(cluster, stored?.cause ?? null);
  const isReplicated = input?.kind === 'delivered' && ['AppendEntries', 'InstallSnapshot'].includes(input.data.kind);
  // The cause of a delivery is the sending of its message.
  return isReplicated ? originOf(cluster, input.data.from, index, input.cause ?? input.id) : stored?.id;
}

export const eventWithId = (cluster: Cluster, id: number | null): EventView | undefined =>
  id === null ? undefined : cluster.events({ since: id, limit: 1 })[0];
