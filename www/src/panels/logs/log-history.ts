import type { Run } from '../../engine/run.js';
import { type Configuration, configurationBefore, configurationIndexes } from '../../model/configurations.js';
import type { EventView, LogEntryView, LogWindow } from '../../model/index.js';
import type { Overwritten } from '../../model/log-cells.js';
import { findSnapshotState, type SnapshotState } from './snapshots.js';

type Event<K> = Extract<EventView, { kind: K }>;

/** Only a server's latest truncations leave a trace. */
const MAX_TRUNCATIONS = 4;
/** After a violation, servers may have committed different entries at one index. This many commits of it are compared. */
const MAX_COMMITS = 16;
/** An acknowledgement is looked for in this many of the latest operations. */
const MAX_OPERATIONS = 1_000;

const isSame = (a: LogEntryView | undefined, b: LogEntryView): boolean => a?.term === b.term && a.text === b.text;

/**
 * What the logs of one step do not tell: which entries some server has committed so far, and which were overwritten.
 * Both come from the run's events and from the logs at those events, so neither assumes that Raft's rules are on.
 */
export class LogHistory {
  readonly #run: Run;
  readonly #firstId: number;
  /** The branch, and how far it has been read. */
  #read = { branch: -1, headStep: 0, events: 0 };
  #events: EventView[] = [];
  /** Those up to the current step. */
  #commits: Event<'commitAdvanced'>[] = [];
  #truncations: Event<'entriesTruncated'>[] = [];
  #highest = 0;
  /** Entries at earlier steps, by step, server and index. */
  readonly #entries = new Map<string, LogEntryView | undefined>();
  readonly #configurations = new Map<string, Configuration>();
  /** By server and last index. */
  readonly #snapshots = new Map<string, SnapshotState | null>();

  /** Truncations before the event `firstId` leave no trace. */
  constructor(run: Run, firstId = 0) {
    this.#firstId = firstId;
    this.#run = run;
  }

  /** Moves to the run's current step. Returns a number that changes whenever the history of a branch does. */
  update(): number {
    const { branch, headStep, events } = this.#run.frame().header;
    if (branch !== this.#read.branch || headStep < this.#read.headStep) {
      this.#read.events = 0;
      this.#events = [];
      this.#entries.clear();
      this.#configurations.clear();
      this.#snapshots.clear();
    }
    const since = this.#read.events;
    if (events > since) {
      const added = this.#run.lastEvents({ since, limit: events, kinds: ['commitAdvanced', 'entriesTruncated'] });
      for (const event of added.reverse()) this.#events.push(event);
    }
    this.#read = { branch, headStep, events: Math.max(since, events) };
    const past = this.#events.filter(
      ({ id, kind }) => id < events && (id >= this.#firstId || kind === 'commitAdvanced'),
    );
    this.#commits = past.filter((event) => event.kind === 'commitAdvanced');
    this.#truncations = past.filter((event) => event.kind === 'entriesTruncated');
    this.#highest = this.#commits.reduce((highest, { data }) => Math.max(highest, data.to), 0);
    return past.length;
  }

  /** The highest index that any server has committed since the event `firstId`. */
  get highestCommit(): number {
    return this.#commits.reduce((highest, { id, data }) => Math.max(highest, id < this.#firstId ? 0 : data.to), 0);
  }

  /** The state in a server's snapshot, which ends at `index`. `null` if no step of the run shows it. */
  snapshotState(server: number, index: number): SnapshotState | null {
    const key = `${server} ${index}`;
    if (!this.#snapshots.has(key)) this.#snapshots.set(key, findSnapshotState(this.#run, server, index));
    return this.#snapshots.get(key) ?? null;
  }

  /** Whether any server has committed this entry. `logs` are windows of the current logs; they usually suffice. */
  isCommitted(entry: LogEntryView, logs: readonly LogWindow[]): boolean {
    const { servers } = this.#run.frame();
    const isKnown = logs.some(
      ({ server, entries, firstIndex }) =>
        entry.index <= (servers[server - 1]?.commitIndex ?? 0) && isSame(entries[entry.index - firstIndex], entry),
    );
    return isKnown || this.#commitOf(entry) !== undefined;
  }

  /** By index, from `first` to `last`: the entry that was last removed from this log, unless the log has it again. */
  overwritten(log: LogWindow, first: number, last: number): Map<number, Overwritten> {
    const found = new Map<number, Overwritten>();
    for (const { step, data } of this.#truncations
      .filter(({ server }) => server === log.server)
      .slice(-MAX_TRUNCATIONS))
      for (let index = Math.max(first, data.first, log.firstIndex); index <= Math.min(last, data.last); index++) {
        const entry = this.#entryAt(step - 1, log.server, index);
        if (entry && !isSame(log.entries[index - log.firstIndex], entry))
          found.set(index, { entry, was: this.#stateOf(entry), before: this.#before(step - 1, log.server, entry) });
      }
    return found;
  }

  /** The configuration that an entry replaced, in a server's log at an earlier step. */
  #before(step: number, server: number, { kind, index }: LogEntryView): Configuration | undefined {
    if (kind !== 'configuration') return undefined;
    const key = `${step} ${server} ${index}`;
    if (!this.#configurations.has(key)) {
      const indexes = configurationIndexes(this.#run);
      this.#configurations.set(key, configurationBefore(this.#run.at(Math.max(0, step)), server, index, indexes));
    }
    return this.#configurations.get(key);
  }

  #stateOf(entry: LogEntryView): Overwritten['was'] {
    const commit = this.#commitOf(entry);
    if (!commit) return 'uncommitted';
    const since = Math.max(0, this.#run.frame().header.clients - MAX_OPERATIONS);
    // An entry does not name its operation. It is the successful put of the same text that was open at the commit.
    const isAcknowledged = this.#run
      .history({ since, limit: MAX_OPERATIONS })
      .some(
        ({ kind, outcome, key, value, calledMs, returnedMs }) =>
          kind === 'put' &&
          outcome === 'ok' &&
          entry.text === `${key}=${value}` &&
          calledMs <= commit.timeMs &&
          commit.timeMs <= (returnedMs ?? 0),
      );
    return isAcknowledged ? 'acknowledged' : 'committed';
  }

  /** The event with which a server first committed this entry. */
  #commitOf(entry: LogEntryView): EventView | undefined {
    const { index } = entry;
    if (index > this.#highest) return undefined;
    return this.#commits
      .filter(({ data }) => data.from < index && index <= data.to)
      .slice(0, this.#run.frame().header.violations > 0 ? MAX_COMMITS : 1)
      .find(
        // The server may have compacted the entry in the same step.
        ({ step, server }) =>
          server && isSame(this.#entryAt(step, server, index) ?? this.#entryAt(step - 1, server, index), entry),
      );
  }

  #entryAt(step: number, server: number, index: number): LogEntryView | undefined {
    const key = `${step} ${server} ${index}`;
    if (!this.#entries.has(key)) {
      const [entry] = this.#run.at(Math.max(0, step)).log(server, index, 1).entries;
      this.#entries.set(key, entry?.index === index ? entry : undefined);
    }
    return this.#entries.get(key);
  }
}
