// Chooses the caption at which a new post opens.

import { isUp } from '../../analysis/reach/connectivity.js';
import { Reach } from '../../analysis/reach/reach.js';
import type { Cluster } from '../../engine.js';
import type { Caption } from './annotations.js';

/** The first generated caption at which no server can gather a majority. There is none if a safety violation outranks it. Moves the run. */
export function firstOutage(run: Cluster, captions: readonly Caption[]): Caption | undefined {
  run.seek(captions.at(-1)?.step ?? 0);
  if (run.frame().header.violations > 0) return undefined;
  return captions.find(({ step = 0, isGenerated }) => {
    if (!isGenerated) return false;
    run.seek(step);
    const reach = new Reach(run);
    return !reach.leader && !run.frame().servers.some((one) => isUp(one) && reach.canLead(one));
  });
}
