import type { Cluster } from '../engine.js';
import type { OperationView } from '../model/index.js';
import type { Tick } from '../panels/history/bars.js';
import { keepingPlace } from './keep-position.js';

/** Operations fetched at once: each costs about ten microseconds. */
const CHUNK = 700;
/** Events looked at in one refresh; each costs somewhat more. */
const EVENTS_CHUNK = 400;
/** The latest operations are always looked at again: a client may send its last write once more. */
const MAX_RESENT = 200;
/** Of those before them, which still wait, at most so many. */
const MAX_WAITING = 500;
/** Older events are not searched for requests that were sent again. */
const MAX_EVENTS = 20_000;

/** The operations of a branch. A long history arrives in parts: `complete` says whether this is all. */
interface Read {
  operations: readonly OperationView[];
  ticks: ReadonlyMap<string, readonly Tick[]>;
  complete: boolean;
}

/** The history of the shown branch, kept up to date by fetching only what may have changed. */
export class HistoryFeed {
  #cluster: Cluster | null = null;
  #branch = -1;
  #headStep = -1;
  #operations: OperationView[] = [];
  /** The ids of those that have no answer yet, and the last write of each client. */
  readonly #waiting = new Set<number>();
  readonly #lastWrites = new Map<string, OperationView>();
  #ticks = new Map<string, Tick[]>();
  #nextEvent = 0;
  #isComplete = true;

  /** What is known of the branch after one more part has been fetched. */
  read(cluster: Cluster): Read {
    const { branch, headStep } = cluster.frame().header;
    if (cluster !== this.#cluster || branch !== this.#branch || headStep < this.#headStep) this.#forget();
    this.#cluster = cluster;
    this.#branch = branch;
    if (headStep !== this.#headStep || !this.#isComplete) {
      atHead(cluster, () => this.#fetch(cluster));
      this.#headStep = headStep;
    }
    return this.#known;
  }

  /** The same without fetching; `null` if nothing has been read of the branch as it is now. */
  peek(cluster: Cluster): Read | null {
    const { branch, headStep } = cluster.frame().header;
    return cluster === this.#cluster && branch === this.#branch && headStep === this.#headStep ? this.#known : null;
  }

  get #known(): Read {
    return { operations: this.#operations, ticks: this.#ticks, complete: this.#isComplete };
  }

  #forget(): void {
    this.#headStep = -1;
    this.#operations = [];
    this.#waiting.clear();
    this.#lastWrites.clear();
    this.#ticks = new Map();
    this.#nextEvent = 0;
  }

  #fetch(cluster: Cluster): void {
    const known = this.#operations;
    const since = Math.max(0, known.length - MAX_RESENT);
    const fresh = cluster.history({ since, limit: CHUNK });
    this.#isComplete = fresh.length < CHUNK;
    // A last write of which nobody knows what became of it may be sent once more, however long ago it was.
    const resendable = [...this.#lastWrites.values()].filter(({ outcome }) => outcome === 'unknown');
    const open = [...[...this.#waiting].slice(0, MAX_WAITING), ...resendable.map(({ id }) => id)];
    const answered = open.flatMap((id) => (id < since ? cluster.history({ since: id, limit: 1 }) : []));
    const changed = [...answered, ...fresh].filter((op) => !isSame(known[op.id], op));
    if (changed.length > 0) {
      this.#operations = known.concat(changed.filter(({ id }) => id >= known.length));
      for (const op of changed) this.#note(op);
    }
    this.#fetchTicks(cluster);
  }

  #note(op: OperationView): void {
    const { id, client, kind, outcome } = op;
    this.#operations[id] = op;
    if (outcome === null) this.#waiting.add(id);
    else this.#waiting.delete(id);
    if (kind !== 'get' && kind !== 'sync' && id >= (this.#lastWrites.get(client)?.id ?? 0))
      this.#lastWrites.set(client, op);
  }

  #fetchTicks(cluster: Cluster): void {
    const { events } = cluster.frame().header;
    const since = Math.max(this.#nextEvent, events - MAX_EVENTS);
    if (since >= events) return;
    const fresh = cluster.events({ since, limit: EVENTS_CHUNK });
    this.#nextEvent = since + fresh.length;
    const found = fresh.filter((event) => event.kind === 'resent' || event.kind === 'redirected');
    if (this.#nextEvent < events) this.#isComplete = false;
    if (found.length === 0) return;
    // A new map: views compare by identity.
    const ticks = new Map(this.#ticks);
    for (const { timeMs, kind, data } of found) {
      const { client } = data;
      if (client !== null) ticks.set(client, [...(ticks.get(client) ?? []), { timeMs, client, kind }]);
    }
    this.#ticks = ticks;
  }
}

function isSame(known: OperationView | undefined, fresh: OperationView): boolean {
  const { outcome, returnedMs, server } = fresh;
  return known?.outcome === outcome && known.returnedMs === returnedMs && known.server === server;
}

/** Looks at the end of the branch, then shows again what was shown. */
export function atHead<T>(cluster: Cluster, look: () => T): T {
  const { step, headStep } = cluster.frame().header;
  if (step === headStep) return look();
  return keepingPlace(cluster, () => {
    cluster.seek(headStep);
    return look();
  });
}
