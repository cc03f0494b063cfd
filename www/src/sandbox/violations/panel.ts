import { anomalyOf } from '../../analysis/clients/anomaly.js';
import { mainViolation } from '../../analysis/cluster/invariants.js';
import type { RunMount } from '../../ui/panel.js';
import { ViolationsView } from './violations.js';

/** What the invariant checker has found. */
export const mount: RunMount = (context) => {
  const view = new ViolationsView(context);
  return {
    update(run) {
      const { violations, scenario } = context.store.summary;
      // A violated invariant is usually violated again at every later step. Only the first time is of interest.
      const all = violations.filter((one) => one === violations.find(({ invariant }) => invariant === one.invariant));
      const violation = mainViolation(all, scenario.breaks);
      view.update(violation ? { violation, anomaly: anomalyOf(violation, run), all } : null);
    },
  };
};
