import { appearance, isSpare } from '../../../analysis/index.js';
import type { RunState } from '../../../engine/run.js';
import type { BranchView, Cluster } from '../../../engine.js';
import { align } from './align.js';
import type { Comparison, ServerState } from './branches.js';

/** Events that are shown before the first difference. */
const BEFORE = 2;
/** Rows that are shown. More events are aligned than shown, so that the last rows also find their match. */
const ROWS = 24;
const AFTER = 64;
const STEPS_AFTER = 64;
/** The engine's checkpoint interval is this many steps, or a multiple of it. */
const COPY_EVERY = 1_024;

/** How many steps two branches have in common, and whether the next one is known to differ. */
interface Divergence {
  steps: number;
  parted: boolean;
}

/** Compares two branches. Their point of divergence never changes, so it is cached. */
export class Comparer {
  #cluster: Cluster | null = null;
  /** The divergence of each pair of branches. */
  readonly #shared = new Map<string, Divergence>();

  compare(cluster: Cluster, a: BranchView, b: BranchView, branches: readonly BranchView[]): Comparison {
    if (cluster !== this.#cluster) this.#shared.clear();
    this.#cluster = cluster;
    const { steps, parted } = this.#divergence(cluster, a, b, branches);
    const { timeMs, events } = cluster.at(steps, a.id).frame().header;
    const since = Math.max(0, events - BEFORE);
    const later = ({ id, headStep }: BranchView) => {
      const there = cluster.at(Math.min(headStep, steps + STEPS_AFTER), id);
      const spares = there
        .frame()
        .servers.filter(isSpare)
        .map((server) => server.id);
      const all = there.events({ since, limit: events - since + AFTER });
      return all.filter(({ server }) => server === null || !spares.includes(server));
    };
    const statesAt = ({ id, headStep }: BranchView, step: number) => states(cluster.at(Math.min(headStep, step), id));
    return {
      steps,
      timeMs,
      parted,
      rows: parted ? align(later(a), later(b)).slice(0, ROWS) : [],
      difference: [statesAt(a, steps + 1), statesAt(b, steps + 1)],
      ends: [statesAt(a, a.headStep), statesAt(b, b.headStep)],
    };
  }

  /** Finds where two branches diverge, by their trace hashes. */
  #divergence(cluster: Cluster, a: BranchView, b: BranchView, branches: readonly BranchView[]) {
    const key = a.id < b.id ? `${a.id} ${b.id}` : `${b.id} ${a.id}`;
    const known = this.#shared.get(key) ?? { steps: commonSteps(branches, a.id, b.id), parted: false };
    if (!known.parted) {
      Object.assign(known, divergence(cluster, a.id, b.id, known.steps, Math.min(a.headStep, b.headStep)));
      this.#shared.set(key, known);
    }
    return known;
  }
}

/**
 * The last common step up to `end`, given that `from` is common. Searches the checkpoints first and then scans between two
 * of them, because a binary search would replay the same steps many times.
 */
function divergence(cluster: Cluster, a: number, b: number, from: number, end: number): Divergence {
  // Most branches begin with an action, and so diverge at once.
  if (from < end && hashAt(cluster, a, from + 1) !== hashAt(cluster, b, from + 1)) return { steps: from, parted: true };
  const at = (place: number) => Math.min(end, Math.max(from, place * COPY_EVERY));
  const isSame = (place: number) => hashAt(cluster, a, at(place)) === hashAt(cluster, b, at(place));
  const { steps: place, parted } = lastSame(Math.floor(from / COPY_EVERY), Math.ceil(end / COPY_EVERY), isSame);
  if (!parted) return { steps: end, parted };
  const first = at(place);
  const last = at(place + 1);
  const hashes = [...hashesFrom(cluster, a, first, last)];
  let steps = first;
  for (const hash of hashesFrom(cluster, b, first, last)) {
    if (hash !== hashes[steps - first]) break;
    steps++;
  }
  return { steps, parted };
}

/** The trace hash after each step from `from` to `to`. */
function* hashesFrom(cluster: Cluster, branch: number, from: number, to: number): Generator<string> {
  for (let step = from + 1; step <= to; step++) yield hashAt(cluster, branch, step);
}

/** The last common step up to `end`, given that `from` is common, by exponential and then binary search. */
export function lastSame(from: number, end: number, isSame: (step: number) => boolean): Divergence {
  let same = from;
  let differs = end + 1;
  for (let stride = 1; same < end && differs > end; stride *= 2) {
    const step = Math.min(end, same + stride);
    if (isSame(step)) same = step;
    else differs = step;
  }
  while (differs - same > 1) {
    const middle = Math.floor((same + differs) / 2);
    if (isSame(middle)) same = middle;
    else differs = middle;
  }
  return { steps: same, parted: differs <= end };
}

/** How many steps two branches share through a common ancestor. */
export function commonSteps(branches: readonly BranchView[], a: number, b: number): number {
  // For each ancestor, the last step that this branch inherits from it.
  const way = (id: number) => {
    const reach = new Map<number, number>();
    let steps = Number.POSITIVE_INFINITY;
    for (let at = branches.find((branch) => branch.id === id); at;) {
      reach.set(at.id, steps);
      steps = Math.min(steps, at.forkStep);
      const { parent } = at;
      at = parent === null ? undefined : branches.find((branch) => branch.id === parent);
    }
    return reach;
  };
  const ofA = way(a);
  const ofB = way(b);
  for (const [id, steps] of ofA) {
    const other = ofB.get(id);
    if (other !== undefined) return Math.min(steps, other, headOf(branches, id));
  }
  return 0;
}

function headOf(branches: readonly BranchView[], id: number): number {
  return branches.find((branch) => branch.id === id)?.headStep ?? 0;
}

function hashAt(cluster: Cluster, branch: number, step: number): string {
  return cluster.at(step, branch).traceHash();
}

function states(state: RunState): { timeMs: number; servers: ServerState[] } {
  const { header, servers } = state.frame();
  return {
    timeMs: header.timeMs,
    servers: servers.map((server) => ({
      id: server.id,
      look: appearance(server),
      isSpare: isSpare(server),
      term: server.term,
      lastIndex: server.lastIndex,
      lastTerm: server.lastTerm,
      commitIndex: server.commitIndex,
    })),
  };
}
