import { mainViolation } from '../../analysis/cluster/invariants.js';
import { MEMBER } from '../../engine/frame.js';
import type { Strings } from '../../i18n/index.js';
import { violationBadge } from '../../i18n/violation-cause.js';
import { lessonFor } from '../../store/sources/lessons.js';
import type { PanelContext, RunPanel } from '../../ui/panel.js';
import { ScenarioView } from './scenario.js';

/** The row below the title. */
export function mount(context: PanelContext<Strings>): RunPanel {
  const view = new ScenarioView(context);
  return {
    update(run) {
      const { scenario, rules, rulesOff, violations } = context.store.summary;
      const { servers } = run.frame();
      const hasNoVote = (id: number) => !((servers[id - 1]?.member ?? 0) & MEMBER.voter);
      const { t } = context;
      const main = mainViolation(violations, scenario.breaks);
      const joining = context.store.goal?.voters.filter(hasNoVote) ?? [];
      view.update({
        violation: main ? violationBadge(main, run, t) : '',
        joining: joining.length > 0 ? t.toolbar.adding(joining) : '',
        lesson: lessonFor(run),
        expectations: run.expectations(),
        rulesOff,
        rule: rules.find(({ name }) => name === scenario.rule) ?? null,
      });
    },
  };
}
