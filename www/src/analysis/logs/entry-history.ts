// Which entries are committed. A server's commitIndex says only what that server knows, and a crash erases it.

import type { Run } from '../../engine/run.js';
import type { EventView, LogEntryView, LogWindow } from '../index.js';
import { isSameEntry } from './log-has.js';

type Event<K> = Extract<EventView, { kind: K }>;

/** After a violation, servers may have committed different entries at one index. This many commits of it are compared. */
const MAX_COMMITS = 16;

/** The commits and truncations of a run. They come from its events, so nothing here assumes that Raft's rules are on. */
export class EntryHistory {
  /** Those up to the current step. */
  commits: Event<'commitAdvanced'>[] = [];
  truncations: Event<'entriesTruncated'>[] = [];
  readonly #run: Run;
  readonly #onReset: (() => void) | undefined;
  /** The branch, and how far it has been read. */
  #read = { branch: -1, headStep: 0, events: 0 };
  #events: EventView[] = [];
  #highest = 0;
  /** Entries at earlier steps, by step, server and index. */
  readonly #entries = new Map<string, LogEntryView | undefined>();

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
    // Once every log is wiped, new entries can equal old ones.
    const past = all.slice(all.findLastIndex(({ kind }) => kind === 'wiped') + 1);
    this.commits = past.filter((event) => event.kind === 'commitAdvanced');
    this.truncations = past.filter((event) => event.kind === 'entriesTruncated');
    this.#highest = this.commits.reduce((highest, { data }) => Math.max(highest, data.to), 0);
    return this;
  }

  #isEmptyAt(step: number): boolean {
    return this.#run
      .at(step)
      .frame()
      .servers.every(({ lastIndex }) => lastIndex === 0);
  }

  /** Whether any server has committed this entry. A caller that has windows of the current logs can pass them. */
  isCommitted(entry: LogEntryView, logs?: readonly LogWindow[]): boolean {
    const { servers } = this.#run.frame();
    const isKnown = (logs ?? servers.map(({ id }) => this.#run.log(id, entry.index, 1))).some(
      ({ server, entries, firstIndex }) =>
        entry.index <= (servers[server - 1]?.commitIndex ?? 0) && isSameEntry(entries[entry.index - firstIndex], entry),
    );
    return isKnown || this.commitOf(entry) !== undefined;
  }

  /** Whether another entry is known to be committed at its index, and this one is not. A recording may lack the events to tell. */
  isSuperseded(entry: LogEntryView): boolean {
    const { index } = entry;
    if (this.isCommitted(entry)) return false;
    const { step = 0, server } = this.commits.find(({ data }) => data.from < index && index <= data.to) ?? {};
    return Boolean(server && (this.entryAt(step, server, index) ?? this.entryAt(step - 1, server, index)));
  }

  /** The event with which a server first committed this entry. */
  commitOf(entry: LogEntryView): EventView | undefined {
    const { index } = entry;
    if (index > this.#highest) return undefined;
    return this.commits
      .filter(({ data }) => data.from < index && index <= data.to)
      .slice(0, this.#run.frame().header.violations > 0 ? MAX_COMMITS : 1)
      .find(({ step, server }, i) => {
        if (!server) return false;
        const kept = this.entryAt(step, server, index);
        if (kept) return isSameEntry(kept, entry);
        // A leader may have compacted the entry in the same step. On a follower, a snapshot may have replaced it.
        if (!isSameEntry(this.entryAt(step - 1, server, index), entry)) return false;
        return i === 0 || this.#run.at(step).inspect(server).role === 'leader';
      });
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
