// What a trace says about one server.

import type { GivenState } from '../../www/src/scenario/recorded/format.js';
import { type Line, unsigned } from './trace.js';

type ServerState = NonNullable<NonNullable<GivenState['servers']>[number]>;
type Entry = { term: number; kind: 'command'; text: string };

export class Server {
  readonly id: number;
  readonly snapshotTerms: Map<number, number>;
  status: 'up' | 'crashed' = 'up';
  role: 'follower' | 'candidate' | 'leader' = 'follower';
  term = 0;
  votedFor: number | null = null;
  commitIndex = 0;
  snapshotIndex = 0;
  /** The entries after the snapshot. */
  entries: Entry[] = [];
  /** Who has granted its vote in this term. */
  readonly votes = new Set<number>();
  readonly cut = new Set<number>();
  #written: Entry[] = [];

  /** `snapshotTerms` is shared: a server that installs a snapshot has never held its last entry. */
  constructor(id: number, snapshotTerms: Map<number, number>) {
    this.id = id;
    this.snapshotTerms = snapshotTerms;
  }

  /** As in the lab's prints. */
  get name(): string {
    return `S${this.id - 1}`;
  }

  get lastIndex(): number {
    return this.snapshotIndex + this.entries.length;
  }

  updateRole({ term = this.term, role = this.role, votedFor }: Line<'state'>, size: number): void {
    if (term !== this.term) this.votes.clear();
    this.term = unsigned(term);
    this.role = role;
    if (votedFor !== undefined) this.votedFor = votedFor >= 0 && votedFor < size ? votedFor + 1 : null;
  }

  updateLog({ commitIndex = this.commitIndex, snapshotIndex = this.snapshotIndex, log }: Line<'state'>): void {
    const compacted = unsigned(snapshotIndex) - this.snapshotIndex;
    const last = this.entries[compacted - 1];
    if (last && !this.snapshotTerms.has(snapshotIndex)) this.snapshotTerms.set(snapshotIndex, last.term);
    this.entries = compacted < 0 ? [] : this.entries.slice(compacted);
    this.snapshotIndex += compacted;
    this.commitIndex = unsigned(commitIndex);
    if (!log) return;
    const kept = log.from - this.snapshotIndex - 1;
    const added = (log.entries ?? []).map(
      ({ term, command = '' }): Entry => ({ term: unsigned(term), kind: 'command', text: command }),
    );
    this.entries = kept < 0 ? added.slice(-kept) : [...this.entries.slice(0, kept), ...added];
  }

  /** Entries that are as in the last call are left out, so that the writer need not compare them. */
  takeState(): ServerState {
    const { id, status, role, term: currentTerm, votedFor, commitIndex, snapshotIndex, lastIndex } = this;
    const entries = this.entries.map((entry, i) => (entry === this.#written[i] ? undefined : entry));
    this.#written = this.entries;
    return {
      status,
      role,
      currentTerm,
      votedFor,
      commitIndex,
      votesGranted: role === 'candidate' ? [...new Set([id, ...this.votes])] : [],
      cut: [...this.cut],
      log: { lastIncludedIndex: snapshotIndex, lastIncludedTerm: this.snapshotTerms.get(snapshotIndex) ?? 0, entries },
      // The persister is not observed. Without these, the views would mark everything as not yet persisted.
      durable: { currentTerm, votedFor, lastIndex },
      durableIndex: lastIndex,
    };
  }
}
