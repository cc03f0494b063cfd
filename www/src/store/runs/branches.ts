import { ancestry } from '../../engine/ancestry.js';
import { can, type Run } from '../../engine/run.js';
import type { BranchView, Cluster } from '../../engine.js';
import { pageError } from '../../scenario/reasons.js';
import { arrange, withDescendants } from './branch-tree.js';

/** Longest name of a branch. */
export const MAX_NAME = 60;

/** A branch as the menu shows it. */
export interface ListedBranch extends BranchView {
  /** It is 0 for the main branch. Unlike the id, it stays the same after an Undo. */
  number: number;
}

/** What the user has done to the branches of one run. */
interface BranchEdits {
  /** By the id of the original. */
  names: Map<number, string>;
  /** For each deletion, oldest first, the ids of the branches that it removed. */
  deletions: number[][];
  /** The branches that Undo or Redo has left. */
  hidden: Set<number>;
  /** For each shorter copy that Undo has made, the branch whose place and name it has. */
  originals: Map<number, number>;
}

/** `BranchEdits` as plain data, which the session stores beside the run's recording. */
export interface BranchNotes {
  names: [branch: number, name: string][];
  deletions: number[][];
  hidden?: number[];
  originals?: [copy: number, original: number][];
}

/**
 * The branches of a run as the user sees them. The engine never deletes or shortens a branch. So Undo hides one, and puts a
 * shorter copy in its place, and every edit can be reversed while the run exists.
 *
 * A cluster saves exactly the branches that are listed here. Only the session stores the others.
 */
export class BranchBook {
  /** Kept for each run, because the user can return to an earlier one. */
  readonly #edits = new WeakMap<Run, BranchEdits>();

  /** The branches of the menu, with their names. Each parent is one of them. */
  list(run: Run): ListedBranch[] {
    const all = run.branches();
    const edits = this.#edits.get(run);
    if (!edits || !can(run, 'cluster')) return all.map((branch) => ({ ...branch, number: branch.id }));
    restoreCurrent(run, all, edits);
    const deleted = new Set(edits.deletions.flat());
    const kept = named(all, edits).filter(({ id }) => !deleted.has(id) && !edits.hidden.has(id));
    kept.sort((a, b) => a.number - b.number);
    return arrange(kept, all).map((branch) => ({ ...branch, actions: run.transcript.countActions(branch, all) }));
  }

  current(run: Run): ListedBranch | undefined {
    return this.list(run).find((branch) => branch.current);
  }

  rename(cluster: Cluster, id: number, name: string): void {
    this.#find(cluster, id);
    const clean = name.replaceAll(/\s+/g, ' ').trim().slice(0, MAX_NAME);
    if (clean !== '') this.#editsOf(cluster).names.set(this.originalOf(cluster, id), clean);
  }

  /** Deletes a branch and its descendants. If one of them is current, switches to the fork point. */
  remove(cluster: Cluster, id: number): void {
    const { parent, forkStep } = this.#find(cluster, id);
    if (parent === null) throw pageError('firstBranchStays', {});
    const branches = this.list(cluster);
    const ids = withDescendants(branches, id);
    if (branches.some((branch) => branch.current && ids.includes(branch.id))) cluster.switchBranch(parent, forkStep);
    this.#editsOf(cluster).deletions.push(ids);
  }

  /** The branch that was deleted last, and its number of descendants. */
  lastDeleted(cluster: Cluster): { name: string; others: number } | null {
    const edits = this.#edits.get(cluster);
    const ids = edits?.deletions.at(-1);
    if (!edits || !ids) return null;
    const first = named(cluster.branches(), edits).find(({ id }) => id === ids[0]);
    return first ? { name: first.name, others: ids.length - 1 } : null;
  }

  /** Undoes the last deletion. */
  restore(cluster: Cluster): void {
    this.#edits.get(cluster)?.deletions.pop();
  }

  /** The branch of which this one is a shorter copy, or else its own id. */
  originalOf(run: Run, id: number): number {
    return this.#edits.get(run)?.originals.get(id) ?? id;
  }

  /** Hides a branch. The run must have left it. */
  hide(cluster: Cluster, id: number): void {
    this.#editsOf(cluster).hidden.add(id);
  }

  /** Lists the current branch again, if it was hidden. */
  showCurrent(cluster: Cluster): void {
    this.#editsOf(cluster).hidden.delete(cluster.frame().header.branch);
  }

  /** Hides a branch, and gives its place and its name to the current one. */
  replaceByCurrent(cluster: Cluster, id: number): void {
    const { hidden, originals } = this.#editsOf(cluster);
    const { branch } = cluster.frame().header;
    const original = this.originalOf(cluster, id);
    if (branch !== original) originals.set(branch, original);
    hidden.add(id);
    this.showCurrent(cluster);
  }

  /** The edits of a run, for `recall`. */
  notes(run: Run): BranchNotes {
    const { names = [], deletions = [], hidden = [], originals = [] } = this.#edits.get(run) ?? {};
    return { names: [...names], deletions: [...deletions], hidden: [...hidden], originals: [...originals] };
  }

  /** Restores the edits of a run that was stored with all its branches. */
  recall(run: Run, { names, deletions, hidden, originals }: BranchNotes): void {
    if (!can(run, 'cluster')) return;
    const edits = { names: new Map(names), deletions, hidden: new Set(hidden), originals: new Map(originals) };
    Object.assign(this.#editsOf(run), edits);
  }

  #find(cluster: Cluster, id: number): ListedBranch {
    const found = this.list(cluster).find((branch) => branch.id === id);
    if (!found) throw pageError('noSuchBranch', { branch: id });
    return found;
  }

  #editsOf(cluster: Cluster): BranchEdits {
    let edits = this.#edits.get(cluster);
    if (!edits) {
      edits = { names: new Map(), deletions: [], hidden: new Set(), originals: new Map() };
      this.#edits.set(cluster, edits);
      cluster.transcript.chooseBranches = () => this.list(cluster);
    }
    return edits;
  }
}

/** A script can switch to any branch, which restores it. A deleted one brings back its ancestors. */
function restoreCurrent(run: Run, all: readonly BranchView[], edits: BranchEdits): void {
  const shown = run.frame().header.branch;
  edits.hidden.delete(shown);
  if (!edits.deletions.some((ids) => ids.includes(shown))) return;
  const way = ancestry(all, shown);
  edits.deletions = edits.deletions.filter((ids) => !way.some(({ branch }) => ids.includes(branch)));
}

/** All branches of the engine with their numbers and names. The copies that Undo makes use up no number. */
function named(all: readonly BranchView[], { names, originals }: BranchEdits): ListedBranch[] {
  const numbers = new Map(all.filter(({ id }) => !originals.has(id)).map(({ id }, at) => [id, at]));
  return all.map((branch) => {
    const { id, name } = all[originals.get(branch.id) ?? branch.id] ?? branch;
    const number = numbers.get(id) ?? id;
    return { ...branch, number, name: names.get(id) ?? (name === `branch ${id}` ? `branch ${number}` : name) };
  });
}
