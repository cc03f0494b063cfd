import type { OperationView } from '../../analysis/index.js';
import { atHead, type Run, type RunState } from '../../engine/run.js';
import { ClusterReader } from './drawing/cluster-reader.js';
import { type Attempt, newAttempt, type Operation } from './drawing/facts.js';

/** The most operations that the engine returns in one call. */
const MAX_OPERATIONS = 1_000_000;

/** The client history of the current branch, up to its end. Only what may have changed is fetched again. */
export class HistoryFeed {
  #run: Run | null = null;
  #branch = -1;
  #headStep = -1;
  #operations: OperationView[] = [];
  /** The ids of operations without a response. */
  readonly #pending = new Set<number>();
  readonly #lastWrites = new Map<string, OperationView>();
  #cluster: ClusterReader | null = null;

  /** `operations` is the same array until an operation changes. */
  read(run: Run): { operations: readonly OperationView[]; cluster: ClusterReader } {
    const { branch, headStep, endTimeMs } = run.frame().header;
    if (run !== this.#run || branch !== this.#branch || headStep < this.#headStep) this.#clear();
    this.#run = run;
    this.#branch = branch;
    if (headStep !== this.#headStep) this.#fetch(atHead(run));
    this.#headStep = headStep;
    this.#cluster ??= new ClusterReader(run);
    if (this.#operations.length > 0) this.#cluster.readUpTo({ step: headStep, timeMs: endTimeMs });
    return { operations: this.#operations, cluster: this.#cluster };
  }

  #clear(): void {
    this.#headStep = -1;
    this.#operations = [];
    this.#pending.clear();
    this.#lastWrites.clear();
    this.#cluster = null;
  }

  #fetch(run: RunState): void {
    const known = this.#operations;
    // Fetches the pending operations again, and each client's last write unless it succeeded: a client may retry that, however old it is.
    const open = new Set([...this.#pending, ...[...this.#lastWrites.values()].map(({ id }) => id)]);
    const updated = [...open].flatMap((id) => run.history({ since: id, limit: 1 }));
    const changed = updated.filter((op) => !isSame(known[op.id], op));
    const added = run.history({ since: known.length, limit: MAX_OPERATIONS });
    if (changed.length + added.length > 0) this.#operations = known.concat(added);
    for (const op of changed.concat(added)) this.#store(op);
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
}

/** An operation with its attempts. Only the last has a server, because a long run is not read step by step. A file has no `cluster`. */
export function operationOf(view: OperationView, cluster?: ClusterReader): Operation {
  const { id, calledMs, returnedMs, outcome, server, mode } = view;
  const from = { step: 0, timeMs: calledMs };
  const to = returnedMs === null ? null : { step: 0, timeMs: returnedMs };
  const starts = [from, ...(cluster?.retries.get(id) ?? []).map(({ at }) => at)];
  const attempts = starts.map((start, i) => ({ ...newAttempt(start), to: starts[i + 1] ?? to }));
  const leadership = cluster?.leaderships.findLast(
    (one) =>
      one.server === server && one.from.timeMs <= (returnedMs ?? Infinity) && (one.to?.timeMs ?? Infinity) >= calledMs,
  );
  // No event tells whether a lease or ReadIndex served a read.
  const service = mode === 'local' || mode === 'session' ? mode : null;
  Object.assign(attempts.at(-1) as Attempt, { server, outcome, service, term: leadership?.term ?? null });
  return { view, from, to, attempts };
}

export function isSame(known: OperationView | undefined, { outcome, returnedMs, server }: OperationView): boolean {
  return known?.outcome === outcome && known.returnedMs === returnedMs && known.server === server;
}
