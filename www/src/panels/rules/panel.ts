import type { Mount } from '../../ui/panel.js';
import { RulesView } from './rules.js';

/** A switch for each rule. */
export const mount: Mount = (context) => {
  const view = new RulesView(context);
  return {
    update() {
      const { rules, scenario } = context.store.summary;
      view.update({ rules, focus: scenario.rule });
    },
  };
};
