/** Where a branch leaves its parent. */
export interface Fork {
  parent: number | null;
  forkStep: number;
}

/** A branch and its ancestors, root first, each with the step at which the path leaves it. `branches` is indexed by id. */
export function ancestry(branches: readonly Fork[], current: number): { branch: number; upTo: number }[] {
  const way: { branch: number; upTo: number }[] = [];
  let upTo = Number.POSITIVE_INFINITY;
  for (let at: number | null = current; at !== null;) {
    way.push({ branch: at, upTo });
    const { parent = null, forkStep = 0 }: Partial<Fork> = branches[at] ?? {};
    upTo = Math.min(upTo, forkStep);
    at = parent;
  }
  return way.reverse();
}
