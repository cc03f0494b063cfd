// What the servers themselves report: their logs, disks and configurations. It uses none of the page's helpers, so that it can
// check them. Each write must have a key of its own, since a snapshot shows its entries only through the state machine.

import type { Cluster, ServerView } from '../src/engine.js';

/** `unknown`: a snapshot covers the entry's index, and the server has not loaded that snapshot. */
export type Copy = 'no' | 'inMemory' | 'onDisk' | 'unknown';
export type VoterSet = 'servers' | 'voters' | 'old' | 'new';

/** More entries than a session makes. */
const ALL_ENTRIES = 10_000;

/** One step of a run. */
export class ServerTruth {
  /** For the servers from 1 on. */
  readonly views: ServerView[];
  readonly ids: number[];
  readonly #run: Cluster;

  constructor(run: Cluster) {
    this.#run = run;
    this.ids = run.frame().servers.map(({ id }) => id);
    this.views = this.ids.map((id) => run.inspect(id));
  }

  view(id: number): ServerView {
    return this.views[id - 1] as ServerView;
  }

  isUp(id: number): boolean {
    return this.view(id).status === 'up';
  }

  get leaders(): number[] {
    return this.ids.filter((id) => this.isUp(id) && this.view(id).role === 'leader');
  }

  /** By the server's own configuration. */
  votersOf(id: number, set: VoterSet = 'voters'): number[] {
    const { voters, votersOutgoing } = this.view(id).configuration;
    return set === 'old' ? votersOutgoing : voters;
  }

  /** Whether `servers` are a majority of the voters of `id`. */
  isMajorityOf(id: number, servers: readonly number[]): boolean {
    const sets = [this.votersOf(id), this.votersOf(id, 'old')].filter(({ length }) => length > 0);
    const isMajority = (set: number[]) => set.filter((voter) => servers.includes(voter)).length > set.length / 2;
    return sets.length > 0 && sets.every(isMajority);
  }

  /** The running servers that exchange messages with a server, itself included. */
  reachedBy(id: number): number[] {
    const frame = this.#run.frame();
    return this.ids.filter((other) => this.isUp(other) && !frame.cut(id, other) && !frame.cut(other, id));
  }

  /** Whether a majority of a leader's own voters would take its next entry. */
  hasFollowers(leader: number): boolean {
    const { currentTerm } = this.view(leader);
    const follows = (id: number): boolean => {
      const { role, currentTerm: term } = this.view(id);
      return id === leader || term < currentTerm || (term === currentTerm && role !== 'leader');
    };
    return this.leaders.includes(leader) && this.isMajorityOf(leader, this.reachedBy(leader).filter(follows));
  }

  /** The index of a write in a server's log. */
  indexOf(id: number, key: string): number | undefined {
    return this.#run.log(id, 1, ALL_ENTRIES).entries.find(({ text }) => text.startsWith(`${key}=`))?.index;
  }

  /** A server's copy of the write of `key`, which was appended at `index`. */
  copyOf(id: number, key: string, index: number): Copy {
    const { lastIncludedIndex = 0, lastApplied = 0, durableIndex = 0 } = this.#run.frame().servers[id - 1] ?? {};
    const isCovered = index <= lastIncludedIndex;
    if (isCovered && (this.view(id).status === 'crashed' || lastApplied < lastIncludedIndex)) return 'unknown';
    const has = isCovered ? key in this.view(id).state : this.indexOf(id, key) === index;
    return !has ? 'no' : index <= durableIndex ? 'onDisk' : 'inMemory';
  }
}
