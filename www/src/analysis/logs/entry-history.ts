// Which entries are committed. A server's commitIndex says only what that server knows, and a crash erases it.

import type { Run } from '../../engine/run.js';
import { type Configuration, configurationIndexes, storedConfigurations } from '../cluster/configurations.js';
import { lastReset } from '../cluster/disks.js';
import { hasSameVoters } from '../cluster/membership.js';
import { stateAt } from '../events/step-events.js';
import type { EventView, LogEntryView, LogWindow } from '../index.js';
import { isSameEntry } from './log-has.js';
import { lostCommits, type Truncation } from './lost-commits.js';

type Event<K> = Extract<EventView, { kind: K }>;

/** A server's log at a step. */
interface LogAt {
  server: number;
  step: number;
}

/** After a violation or a forced recovery, servers may commit different entries at one index. This many commits are compared. */
const MAX_COMMITS = 16;

/** The commits and truncations of a run. They come from its events, so nothing here assumes that Raft's rules are on. */
export class EntryHistory {
  /** The commits up to the current step. */
  commits: Event<'commitAdvanced'>[] = [];
  truncations: Truncation[] = [];
  readonly #run: Run;
  readonly #onReset: (() => void) | undefined;
  /** The branch, and how far it has been read. */
  #read = { branch: -1, headStep: 0, events: 0 };
  #events: EventView[] = [];
  #lostCommits = new Map<number, Truncation>();
  #highest = 0;
  #wasForced = false;
  /** Entries at earlier steps, by step, server and index. */
  readonly #entries = new Map<string, LogEntryView | undefined>();
  /** The configurations in a log, by step and server. */
  readonly #configurations = new Map<string, ReturnType<typeof storedConfigurations>>();

  /** `onReset` is called when the steps that were read no longer belong to the run's branch. */
  constructor(run: Run, onReset?: () => void) {
    this.#run = run;
    this.#onReset = onReset;
  }

  /** Moves to the run's current step. */
  update(): this {
    const { branch, headStep, events } = this.#run.frame().header;
    if (branch !== this.#read.branch || headStep < this.#read.headStep) {
      this.#read.events = 0;
      this.#events = [];
      this.#entries.clear();
      this.#configurations.clear();
      this.#onReset?.();
    }
    const since = this.#read.events;
    if (events > since) {
      const added = this.#run.lastEvents({
        since,
        limit: events,
        kinds: ['commitAdvanced', 'entriesTruncated', 'wiped'],
      });
      for (const event of added.reverse())
        if (event.kind !== 'wiped' || this.#isEmptyAt(event.step)) this.#events.push(event);
    }
    this.#read = { branch, headStep, events: Math.max(since, events) };
    const all = this.#events.filter(({ id }) => id < events);
    // Ignores the events before the last time that all logs were wiped, because new entries can equal old ones.
    const past = all.slice(all.findLastIndex(({ kind }) => kind === 'wiped') + 1);
    this.commits = past.filter((event) => event.kind === 'commitAdvanced');
    this.truncations = past.filter((event) => event.kind === 'entriesTruncated');
    this.#lostCommits = lostCommits(this.#run);
    this.#highest = this.commits.reduce((highest, { data }) => Math.max(highest, data.to), 0);
    this.#wasForced = lastReset(this.#run, { kind: 'forced' }) !== undefined;
    return this;
  }

  #isEmptyAt(step: number): boolean {
    return this.#run
      .at(step)
      .frame()
      .servers.every(({ lastIndex }) => lastIndex === 0);
  }

  /**
   * Whether any server of its cluster has committed this entry of `server`. A caller that has windows of the current logs can
   * pass them. It is `false` for a server that has lost a commit, of whose entries nothing is claimed.
   */
  isCommitted(server: number, entry: LogEntryView, logs?: readonly LogWindow[]): boolean {
    const { header, servers } = this.#run.frame();
    const { step } = header;
    if (this.#lostCommits.has(server)) return false;
    const isKnown = (logs ?? servers.map(({ id }) => this.#run.log(id, entry.index, 1))).some(
      ({ server: other, entries, firstIndex }) =>
        !this.#lostCommits.has(other) &&
        entry.index <= (servers[other - 1]?.commitIndex ?? 0) &&
        isSameEntry(entries[entry.index - firstIndex], entry) &&
        this.#isOneCluster(entry.index, { server, step }, { server: other, step }),
    );
    return isKnown || this.commitOf(server, entry) !== undefined;
  }

  /** Whether its cluster is known to have committed another entry at its index. A recording may lack the events to tell. */
  isSuperseded(server: number, entry: LogEntryView): boolean {
    if (this.#lostCommits.has(server) || this.isCommitted(server, entry)) return false;
    const own = { server, step: this.#run.frame().header.step };
    return this.#commitsAt(entry.index).some((commit) => {
      const log = this.#committedLog(commit, entry.index);
      return log !== undefined && this.#isOneCluster(entry.index, own, log);
    });
  }

  /** The event with which its cluster first committed this entry, which `server` had at `step`. */
  commitOf(server: number, entry: LogEntryView, step = this.#run.frame().header.step): EventView | undefined {
    const { index } = entry;
    return this.#commitsAt(index).find((commit, i) => {
      const log = this.#committedLog(commit, index);
      if (!log || !isSameEntry(this.entryAt(log.step, log.server, index), entry)) return false;
      // On a follower, a snapshot may have replaced the entry in that step.
      if (log.step < commit.step && i > 0 && this.#run.at(commit.step).inspect(log.server).role !== 'leader')
        return false;
      return this.#isOneCluster(index, { server, step }, log);
    });
  }

  /** The first commit of an index, and later ones if they may be of other entries. */
  #commitsAt(index: number): EventView[] {
    if (index > this.#highest) return [];
    const mayDiffer = this.#wasForced || this.#run.frame().header.violations > 0;
    return this.commits
      .filter(({ data }) => data.from < index && index <= data.to)
      .slice(0, mayDiffer ? MAX_COMMITS : 1);
  }

  /** The log that has the entry of a commit. A leader may have compacted that entry in the same step. */
  #committedLog({ server, step }: EventView, index: number): LogAt | undefined {
    if (!server) return undefined;
    return [step, step - 1].map((one) => ({ server, step: one })).find((log) => this.entryAt(log.step, server, index));
  }

  /**
   * Whether two logs belong to the same cluster at an index. Two clusters may each have an equal entry at one index, such as a no-op. A
   * forced recovery has changed the voters before it in the logs of only one. That does not count if `own` was following `other`.
   */
  #isOneCluster(index: number, own: LogAt, other: LogAt): boolean {
    if (!this.#wasForced || (own.server === other.server && own.step === other.step)) return true;
    if (hasSameVoters(this.#configurationBefore(own, index), this.#configurationBefore(other, index))) return true;
    return stateAt(this.#run, other.step).frame().servers[own.server - 1]?.leader === other.server;
  }

  #configurationBefore({ server, step }: LogAt, index: number): Configuration {
    const key = `${step} ${server}`;
    const stored =
      this.#configurations.get(key) ??
      storedConfigurations(stateAt(this.#run, step), server, configurationIndexes(this.#run));
    this.#configurations.set(key, stored);
    return stored.findLast((one) => one.index < index) ?? stored[0];
  }

  entryAt(step: number, server: number, index: number): LogEntryView | undefined {
    const key = `${step} ${server} ${index}`;
    if (!this.#entries.has(key)) this.#entries.set(key, entryIn(this.#run.at(Math.max(0, step)), server, index));
    return this.#entries.get(key);
  }
}

export const entryIn = (run: Pick<Run, 'log'>, server: number, index: number): LogEntryView | undefined =>
  run.log(server, index, 1).entries.find((entry) => entry.index === index);

const histories = new WeakMap<Run, EntryHistory>();

/** The history of a run at its current step, for callers that keep no state. */
export function entryHistory(run: Run): EntryHistory {
  const history = histories.get(run) ?? new EntryHistory(run);
  histories.set(run, history);
  return history.update();
}
