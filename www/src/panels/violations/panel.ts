import type { Mount } from '../../ui/panel.js';
import { ViolationsView } from './violations.js';

/** What the invariant checker has found. */
export const mount: Mount = (context) => {
  const view = new ViolationsView(context);
  return {
    update() {
      const { violations, scenario } = context.store.summary;
      view.update({ violations, focus: scenario.breaks });
    },
  };
};
