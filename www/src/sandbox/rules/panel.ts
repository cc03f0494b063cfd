import { html, nothing, render } from 'lit';
import { live } from 'lit/directives/live.js';
import { isSafetyRule } from '../../analysis/cluster/rules.js';
import type { RuleView } from '../../analysis/index.js';
import type { Mount } from '../../ui/panel.js';
import { adopt } from '../../ui/sheet.js';
import { dispatch } from '../../ui/view.js';
import css from './rules.css?inline';

/** A switch for each rule: first the one that the scenario is about, then the safety rules, then the others. */
export const mount: Mount = ({ store, root, t, id }) => {
  adopt(root, css);
  const row = (rule: RuleView) => {
    const onChange = (event: Event) =>
      dispatch(root, 'act', { type: 'setRule', rule: rule.name, on: (event.target as HTMLInputElement).checked });
    return html`
      <li class="row rule ${rule.on ? '' : 'off'}">
        <label>
          <input type="checkbox" role="switch" class="switch" data-rule=${rule.name} .checked=${live(rule.on)} @change=${onChange} />
          <span class="rule-text"><b>${t.ruleName(rule.name)}</b> <span class="section">${t.section(rule.section)}</span><br /><span class="quiet">${t.ruleProtects(rule)}</span></span>
        </label>
      </li>`;
  };
  const group = (name: keyof typeof t.ruleGroups, rules: readonly RuleView[]) => {
    const [title, hint] = t.ruleGroups[name];
    return rules.length === 0
      ? nothing
      : html`
          <div class="rule-group" data-group=${name}>
            <h3 id="${id}-${name}">${title}</h3>
            <p class="quiet">${hint}</p>
            <ul class="rows" aria-labelledby="${id}-${name}">${rules.map(row)}</ul>
          </div>`;
  };
  return {
    update() {
      const { rules, scenario } = store.summary;
      const rest = rules.filter(({ name }) => name !== scenario.rule);
      const groups = [
        group(
          'scenario',
          rules.filter(({ name }) => name === scenario.rule),
        ),
        group(
          'safety',
          rest.filter(({ name }) => isSafetyRule(name)),
        ),
        group(
          'other',
          rest.filter(({ name }) => !isSafetyRule(name)),
        ),
      ];
      render(groups, root);
    },
  };
};
