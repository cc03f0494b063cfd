import type { Packed } from '../../engine/formats/transcript.js';
import type { Run } from '../../engine/run.js';
import type { BranchView, Cluster } from '../../engine.js';
import { pageError } from '../../model/reasons.js';
import { loadModule } from '../failure.js';

/** Longest name of a branch. */
export const MAX_NAME = 60;

/** The user's renames and deletions in one run. */
interface BranchEdits {
  names: Map<number, string>;
  /** For each deletion, oldest first, the ids of the branches that it removed. */
  deletions: number[][];
}

/** `BranchEdits` as plain data, which the session stores beside the run's recording. */
export interface BranchNotes {
  names: [branch: number, name: string][];
  deletions: number[][];
}

/**
 * The branches of a run with the user's names and deletions. The engine never deletes a branch, so a deletion can be undone
 * while the run exists. Saved and shared runs carry the names and omit deleted branches.
 */
export class BranchBook {
  /** Kept for each run, because the user can return to an earlier one. */
  readonly #edits = new WeakMap<Run, BranchEdits>();

  /** The branches that are not deleted, with their names. */
  list(run: Run): BranchView[] {
    const notes = this.#editsOf(run);
    const all = run.branches();
    // Undo or a script can switch to a deleted branch. That restores it and its ancestors.
    for (let at = all.find((branch) => branch.current); at; at = all[at.parent ?? -1]) {
      const { id } = at;
      notes.deletions = notes.deletions.filter((ids) => !ids.includes(id));
    }
    const gone = new Set(notes.deletions.flat());
    return all
      .filter(({ id }) => !gone.has(id))
      .map((branch) => ({ ...branch, name: notes.names.get(branch.id) ?? branch.name }));
  }

  current(run: Run): BranchView | undefined {
    return this.list(run).find((branch) => branch.current);
  }

  rename(cluster: Cluster, id: number, name: string): void {
    const branch = this.#find(cluster, id);
    const clean = name.replaceAll(/\s+/g, ' ').trim().slice(0, MAX_NAME);
    if (clean !== '') this.#editsOf(cluster).names.set(branch.id, clean);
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
    const { names, deletions } = this.#editsOf(cluster);
    const ids = deletions.at(-1);
    const first = cluster.branches().find(({ id }) => id === ids?.[0]);
    return ids && first ? { name: names.get(first.id) ?? first.name, others: ids.length - 1 } : null;
  }

  /** Undoes the last deletion. */
  restore(cluster: Cluster): void {
    this.#editsOf(cluster).deletions.pop();
  }

  /** Serializes the run with the user's branch names, and without the deleted branches. */
  save(cluster: Cluster): Packed {
    const kept = this.list(cluster);
    const { names, deletions } = this.#editsOf(cluster);
    if (names.size === 0 && deletions.length === 0) return cluster.pack();
    const newIds = new Map(kept.map(({ id }, at) => [id, at]));
    return cluster.pack((document) => {
      const branches = kept.flatMap(({ id, name }) => {
        const branch = document.branches[id];
        if (!branch) return [];
        return { ...branch, name, ...(branch.parent === undefined ? {} : { parent: newIds.get(branch.parent) ?? 0 }) };
      });
      return { ...document, branches, current: newIds.get(document.current) ?? 0 };
    });
  }

  /** The renames and deletions of a run, for `recall`. */
  notes(run: Run): BranchNotes {
    const { names, deletions } = this.#editsOf(run);
    return { names: [...names], deletions: [...deletions] };
  }

  /** Restores the renames and deletions of a run that was stored with all its branches. */
  recall(run: Run, { names, deletions }: BranchNotes): void {
    this.#edits.set(run, { names: new Map(names), deletions: [...deletions] });
  }

  /** The run as the hash of a URL, like `Cluster.link`; `recordingIn` reads it. */
  async link(cluster: Cluster): Promise<string> {
    const recording = this.save(cluster);
    const { linkToRun } = await loadModule(import('../sharing/link-text.js'));
    return linkToRun(recording);
  }

  #find(cluster: Cluster, id: number): BranchView {
    const found = this.list(cluster).find((branch) => branch.id === id);
    if (!found) throw pageError('noSuchBranch', { branch: id });
    return found;
  }

  #editsOf(run: Run): BranchEdits {
    let notes = this.#edits.get(run);
    if (!notes) {
      notes = { names: new Map(), deletions: [] };
      this.#edits.set(run, notes);
    }
    return notes;
  }
}

/** A branch and its descendants. Relies on parents being listed before their children. */
function withDescendants(branches: readonly BranchView[], id: number): number[] {
  const ids = [id];
  for (const branch of branches) if (branch.parent !== null && ids.includes(branch.parent)) ids.push(branch.id);
  return ids;
}
