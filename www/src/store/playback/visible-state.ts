// Compares the cluster's visible state (its "picture") between steps. That tells how long a caption stays true, and
// which moment a figure shows before it is played.

import type { Run, RunState } from '../../engine/run.js';
import type { Moment } from '../../scenario/presentation/story.js';

/** The state that a caption can describe. Messages and timers are left out, because they change all the time. */
function pictureOf(run: RunState): { servers: string[]; cuts: string[]; violations: number } {
  const frame = run.frame();
  const servers = frame.servers.slice(0, frame.header.servers);
  return {
    servers: servers.map(({ status, role, member, term, lastIndex, lastTerm, commitIndex }) =>
      [status, role, member, term, lastIndex, lastTerm, commitIndex].join(),
    ),
    cuts: servers.flatMap((from) => servers.flatMap((to) => (frame.cut(from.id, to.id) ? `${from.id}>${to.id}` : []))),
    violations: frame.header.violations,
  };
}

/** Equal for two steps that the same caption can describe. */
export const pictureKey = (run: RunState): string => JSON.stringify(pictureOf(run));

/** Sets `outdatedAt` on each moment: the first step at which the picture differs from its caption's. Moves the run. */
export function markOutdatedSteps(run: Run, moments: readonly Moment[]): Moment[] {
  const { headStep } = run.frame().header;
  return moments.map((moment, i) => {
    const last = Math.min(moments[i + 1]?.step ?? headStep, headStep);
    run.seek(moment.step);
    const described = pictureKey(run);
    for (let step = moment.step + 1; step <= last && run.step(); step++)
      if (pictureKey(run) !== described) return { ...moment, outdatedAt: step };
    return moment;
  });
}

/**
 * The moment with the most to see: the first one with a safety violation, or else the one at which the servers differ most. A
 * partition counts as one more difference, and of equal moments the latest wins. Moves the run.
 */
export function pickPreviewMoment(run: Run, moments: readonly Moment[]): Moment | undefined {
  let best: { moment: Moment; differences: number } | undefined;
  for (const moment of moments) {
    run.seek(moment.step);
    const { servers, cuts, violations } = pictureOf(run);
    if (violations > 0) return moment;
    const differences = new Set(servers).size + Math.min(cuts.length, 1);
    if (differences >= (best?.differences ?? 0)) best = { moment, differences };
  }
  return best?.moment;
}
