import type { OperationView } from '../../analysis/index.js';
import { atHead, type Run, type RunState } from '../../engine/run.js';
import type { Tick } from './bars.js';

/** The most operations that the engine returns in one call. */
const MAX_OPERATIONS = 1_000_000;
/** Older events are not searched for retries and redirects. */
const MAX_EVENTS = 20_000;

/** The client history of the current branch, up to its end. Only what may have changed is fetched again. */
export class HistoryFeed {
  #run: Run | null = null;
  #branch = -1;
  #headStep = -1;
  #operations: OperationView[] = [];
  /** The ids of operations without a response. */
  readonly #pending = new Set<number>();
  readonly #lastWrites = new Map<string, OperationView>();
  #ticks = new Map<string, Tick[]>();
  #nextEvent = 0;

  /** `operations` is the same array until an operation changes. */
  read(run: Run): { operations: readonly OperationView[]; ticks: ReadonlyMap<string, readonly Tick[]> } {
    const { branch, headStep } = run.frame().header;
    if (run !== this.#run || branch !== this.#branch || headStep < this.#headStep) this.#clear();
    this.#run = run;
    this.#branch = branch;
    if (headStep !== this.#headStep) this.#fetch(atHead(run));
    this.#headStep = headStep;
    return { operations: this.#operations, ticks: this.#ticks };
  }

  #clear(): void {
    this.#headStep = -1;
    this.#operations = [];
    this.#pending.clear();
    this.#lastWrites.clear();
    this.#ticks = new Map();
    this.#nextEvent = 0;
  }

  #fetch(run: RunState): void {
    const known = this.#operations;
    // A client may retry its last write, however old that is.
    const open = new Set([...this.#pending, ...[...this.#lastWrites.values()].map(({ id }) => id)]);
    const updated = [...open].flatMap((id) => run.history({ since: id, limit: 1 }));
    const changed = updated.filter((op) => !isSame(known[op.id], op));
    const added = run.history({ since: known.length, limit: MAX_OPERATIONS });
    if (changed.length + added.length > 0) this.#operations = known.concat(added);
    for (const op of changed.concat(added)) this.#store(op);
    if (this.#operations.length > 0) this.#fetchTicks(run);
  }

  #store(op: OperationView): void {
    const { id, client, kind, outcome } = op;
    this.#operations[id] = op;
    if (outcome === null) this.#pending.add(id);
    else this.#pending.delete(id);
    if (kind === 'get' || kind === 'sync' || id < (this.#lastWrites.get(client)?.id ?? 0)) return;
    if (outcome === 'ok') this.#lastWrites.delete(client);
    else this.#lastWrites.set(client, op);
  }

  #fetchTicks(run: RunState): void {
    const { events } = run.frame().header;
    const since = Math.max(this.#nextEvent, events - MAX_EVENTS);
    this.#nextEvent = events;
    for (const { timeMs, kind, data } of run.events({ since, limit: MAX_EVENTS })) {
      if ((kind !== 'resent' && kind !== 'redirected') || data.client === null) continue;
      const ticks = this.#ticks.get(data.client) ?? [];
      ticks.push({ timeMs, client: data.client, kind });
      this.#ticks.set(data.client, ticks);
    }
  }
}

function isSame(known: OperationView | undefined, { outcome, returnedMs, server }: OperationView): boolean {
  return known?.outcome === outcome && known.returnedMs === returnedMs && known.server === server;
}
