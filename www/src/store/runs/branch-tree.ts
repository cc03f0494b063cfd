// Arranges some of the engine's branches as a tree of their own.

import type { ChosenBranch } from '../../engine/formats/transcript.js';
import type { BranchView } from '../../engine.js';

/** Among the branches that are arranged so far, the one that follows a branch of the engine furthest. */
interface Follower<T> {
  branch: T;
  upTo: number;
}

/**
 * Gives each chosen branch as its parent the earlier one with which it shares most steps. The first becomes the root. `all` are the
 * engine's branches.
 */
export function arrange<T extends ChosenBranch>(chosen: readonly T[], all: readonly BranchView[]): T[] {
  const followers = new Map<number, Follower<T>>();
  const arranged = new Map<number | null, T>();
  for (const given of chosen) {
    const branch: T = { ...given, parent: null, forkStep: 0 };
    arranged.set(branch.id, branch);
    let upTo = branch.headStep;
    for (let at = all[branch.id]; at; at = all[at.parent ?? -1]) {
      const other = followers.get(at.id);
      if (!other || upTo > other.upTo) followers.set(at.id, { branch, upTo });
      if (other) {
        branch.forkStep = Math.min(upTo, other.upTo);
        branch.parent = ownerOf(other.branch, branch.forkStep, arranged).id;
        break;
      }
      upTo = at.forkStep;
    }
  }
  return [...arranged.values()];
}

/** Steps that a branch shares with its parent belong to the parent. */
function ownerOf<T extends ChosenBranch>(branch: T, step: number, arranged: ReadonlyMap<number | null, T>): T {
  const parent = arranged.get(branch.parent);
  return parent && step <= branch.forkStep ? ownerOf(parent, step, arranged) : branch;
}

/** A branch and its descendants. Relies on parents being listed before their children. */
export function withDescendants(branches: readonly ChosenBranch[], id: number): number[] {
  const ids = [id];
  for (const branch of branches) if (branch.parent !== null && ids.includes(branch.parent)) ids.push(branch.id);
  return ids;
}
