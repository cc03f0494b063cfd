import { html, nothing, render, type TemplateResult } from 'lit';
import type { Anomaly } from '../../analysis/clients/anomaly.js';
import { PAPER_PROPERTIES } from '../../analysis/cluster/invariants.js';
import type { ViolationView } from '../../analysis/index.js';
import { adopt } from '../../ui/sheet.js';
import { type PanelHost, PanelView } from '../../ui/view.js';
import { capitalize } from '../../util/capitalize.js';
import { languageIn } from '../../util/language.js';
import css from './violations.css?inline';

export interface ViolationsState {
  /** The violation that the card describes. */
  violation: ViolationView;
  anomaly: Anomaly | null;
  /** The first violation of each invariant. */
  all: readonly ViolationView[];
}

/** Turns a fact into a sentence. Facts are clauses, because a report joins several. */
const asSentence = (fact: string, tag: string): string =>
  languageIn(tag) === 'zh' ? `${fact}。` : `${capitalize(fact)}.`;

/** A card that describes one violation in plain words, with its facts and all violated invariants as details. */
export class ViolationsView extends PanelView {
  constructor(host: PanelHost) {
    super(host);
    adopt(this.root, css);
  }

  update(state: ViolationsState | null): void {
    render(state ? this.#card(state) : nothing, this.root);
  }

  #card({ violation, anomaly, all }: ViolationsState): TemplateResult {
    const { t } = this;
    const words = t.violations;
    const { invariant, name, contradiction, step, event, timeMs } = violation;
    const summary = anomaly ? words.anomaly(anomaly) : (words.summaries[invariant] ?? name);
    const facts = html`<ul class="contradiction">${contradiction.map((fact) => html`<li>${t.fact(fact)}</li>`)}</ul>`;
    return html`
      <div class="violation-card" role="group" aria-label=${words.label}>
        <h3>${PAPER_PROPERTIES.includes(invariant) ? words.property(t.invariantName(invariant, name), summary) : summary}</h3>
        ${violation.cause ? html`<p>${asSentence(t.fact(violation.cause), t.tag)}</p>` : nothing}
        <div class="buttons">
          <button type="button" class="small" data-do="goToViolation" @click=${() => this.emit('seekStep', step)}>${words.goTo(t.ms(timeMs))}</button>
          <button type="button" class="small" data-do="why" @click=${() => this.emit('explain', event)}>${t.why}</button>
        </div>
        <details>
          <summary>${words.details(all.length)}</summary>
          ${facts}
          <ul class="rows">${all.map((one) => this.#invariant(one))}</ul>
        </details>
      </div>
    `;
  }

  #invariant({ invariant, name, step, timeMs }: ViolationView): TemplateResult {
    const { t } = this;
    return html`<li><button type="button" class="plain" title=${t.violations.goTo(t.ms(timeMs))} @click=${() => this.emit('seekStep', step)}>
      <span class="invariant-id">${invariant}</span> ${t.invariantName(invariant, name)}
    </button></li>`;
  }
}
