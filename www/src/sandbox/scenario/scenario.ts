import { html, nothing, render, type TemplateResult } from 'lit';
import { live } from 'lit/directives/live.js';
import type { ExpectationView, RuleView } from '../../analysis/index.js';
import type { RunLesson } from '../../store/sources/lessons.js';
import { View } from '../../ui/view.js';

export interface ScenarioState {
  lesson?: RunLesson | null;
  expectations: readonly ExpectationView[];
  /** Rules that are switched off. */
  rulesOff: readonly RuleView[];
  /** The rule that the experiment is about. */
  rule: RuleView | null;
  /** Says which servers are being added. */
  joining?: string;
  /** Says which property is violated, if one is. */
  violation?: string;
}

/** The scenario's checks, its variants and the switch for its rule, beside the page's link to the lesson. */
export class ScenarioView extends View {
  update({ lesson, expectations, rulesOff, rule, joining, violation }: ScenarioState): void {
    const { t } = this;
    render(
      html`
        <slot name="lesson"></slot>
        ${expectations.length > 0 ? this.#expectations(expectations) : nothing}
        ${violation ? html`<button type="button" class="violation-badge" @click=${() => this.#showViolation()}>${violation}</button>` : nothing}
        ${
          rulesOff.length > 0
            ? html`<span class="modified" title=${t.modifiedHint(rulesOff.map(({ name }) => t.ruleName(name)))}>⚠ <span>${t.modifiedRaft}</span><span class="visually-hidden">${t.modifiedWithout(rulesOff.map(({ name }) => name))}</span></span>`
            : nothing
        }
        <span class="spare-room">${joining ? html`<span class="joining quiet">${joining}</span>` : nothing}</span>
        ${lesson?.variants.length ? this.#variants(lesson) : nothing}
        ${
          rule
            ? html`<label class="try-rule" title=${`${t.ruleName(rule.name)} (${t.section(rule.section)})`}>
                <input type="checkbox" role="switch" class="switch" data-do="tryRule"
                  @change=${(event: Event) => this.emit('tryRule', (event.target as HTMLInputElement).checked)} />
                <span>${t.tryRule(t.ruleName(rule.name), rule.on)}</span>
              </label>`
            : nothing
        }
      `,
      this.root,
    );
    this.root.classList.toggle('has-rule', rule !== null);
    this.root.classList.toggle('has-variants', Boolean(lesson?.variants.length));
    this.root.closest('.top')?.classList.toggle('has-checks', expectations.length > 0);
    // A click toggles the checkbox even if the rule did not change.
    const control = this.root.querySelector<HTMLInputElement>('.try-rule input');
    if (control && rule) control.checked = rule.on;
  }

  #showViolation(): void {
    const card = this.root.closest('.playground')?.querySelector('.violation-card');
    card?.scrollIntoView({ block: 'nearest' });
    card?.querySelector<HTMLElement>('summary, button')?.focus({ preventScroll: true });
  }

  #variants({ variants, variant }: RunLesson): TemplateResult {
    const choose = (event: Event) => this.emit('variant', (event.target as HTMLSelectElement).value || undefined);
    return html`<select data-do="variant" aria-label=${this.t.figure.variant} @change=${choose}>
      ${variants.map(({ id, title }) => html`<option value=${id ?? ''} .selected=${live(id === variant)}>${this.t.words(title)}</option>`)}
    </select>`;
  }

  /** The scenario's expectations and their results, on demand. */
  #expectations(expectations: readonly ExpectationView[]): TemplateResult {
    const { t } = this;
    const mark = ({ result }: ExpectationView) =>
      html`<span class="mark ${result}" aria-hidden="true">${result === 'held' ? '✓' : result === 'failed' ? '✗' : '…'}</span>`;
    const held = expectations.filter(({ result }) => result === 'held').length;
    return html`
      <details class="expectations">
        <summary>${t.checks}</summary>
        <div class="checks floating">
        <p class="quiet">${t.claims(held, expectations.length)}</p>
        <ul>
          ${expectations.map(
            (expectation) => html`<li class=${expectation.result}>
              ${mark(expectation)}
              <span class="visually-hidden">${t.expectation[expectation.result]}: </span>
              ${expectation.step === null ? t.claim(expectation) : html`<button type="button" class="plain" @click=${() => this.emit('seekStep', expectation.step as number)}>${t.claim(expectation)}</button>`}
            </li>`,
          )}
        </ul>
        </div>
      </details>
    `;
  }
}
