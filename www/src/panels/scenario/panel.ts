import type { Strings } from '../../i18n/index.js';
import { lessonFor } from '../../state/lessons.js';
import type { Panel, PanelContext } from '../../ui/panel.js';
import { ScenarioView } from './scenario.js';

/** The title of the run, its caption and its expectations. */
export function mount(context: PanelContext<Strings>): Panel {
  const view = new ScenarioView(context);
  return {
    update(cluster) {
      const { scenario, rules, rulesOff } = context.store.summary;
      view.update({
        scenario,
        caption: context.store.caption,
        lesson: lessonFor(cluster),
        expectations: cluster.expectations(),
        rulesOff,
        rule: rules.find(({ name }) => name === scenario.rule) ?? null,
      });
    },
  };
}
