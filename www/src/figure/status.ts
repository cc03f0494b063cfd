import { html, nothing, render } from 'lit';
import { mainViolation } from '../analysis/cluster/invariants.js';
import type { CoreStrings } from '../i18n/index.js';
import { causeText, violationBadge } from '../i18n/violation-cause.js';
import type { PanelContext, RunPanel } from '../ui/panel.js';

/** Says that a figure's run is not Raft as published, which property it has violated, and which of an operator's actions led to that. */
export function mount({ store, t, root }: PanelContext<CoreStrings>): RunPanel {
  return {
    update(run) {
      const { scenario, rules, rulesOff, violations } = store.summary;
      const rule = root.closest('.compared') && rules.find(({ name }) => name === scenario.rule);
      const violation = mainViolation(violations, scenario.breaks);
      const label = rule
        ? html`<b title=${t.ruleName(rule.name)}>${t.figure.withRule(rule.on, t.ruleName(rule.name))}</b>`
        : rulesOff.length > 0
          ? html`<span class="modified" title=${t.modifiedHint(rulesOff.map(({ name }) => t.ruleName(name)))}>${t.modified(rulesOff.length)}</span>`
          : nothing;
      // Compared runs have one line for their status.
      const cause = violation && !root.closest('.compared') && causeText(violation, t);
      render(
        html`${label}${violation ? html`<span class="violated">${violationBadge(violation, run, t)}</span>` : nothing}${cause ? html`<span class="violation-cause">${cause}</span>` : nothing}`,
        root,
      );
    },
  };
}
