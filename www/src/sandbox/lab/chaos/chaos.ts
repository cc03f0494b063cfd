import { html, nothing, render, type TemplateResult } from 'lit';
import type {
  Failure,
  FaultRates,
  RuleName,
  ShrinkProgress,
  ShrunkFailure,
  Style,
  SweepResult,
} from '../../../analysis/index.js';
import { INVARIANTS } from '../../../engine/catalog/names.js';
import { decimal } from '../../../i18n/numbers.js';
import type { ChaosForm, Trial } from '../../../store/commands/chaos-command.js';
import { adopt } from '../../../ui/sheet.js';
import { type PanelHost, PanelView } from '../../../ui/view.js';
import {
  checkField,
  choiceField,
  fieldId,
  numberField,
  type Refusal,
  refusalText,
  rulesField,
  runButtons,
} from '../shared/fields.js';
import { pace } from '../shared/format.js';
import { emptyResults, lineList, steps, takes } from '../shared/found.js';
import css from '../shared/lab.css?inline';
import { RESULTS, type Result, resultOf } from './diagnosis.js';
import { neededFaults, symptomTitle } from './explanation.js';
import ratesCss from './fault-rates.css?inline';
import { ratesField, ratesText } from './fault-rates.js';
import { stringsOf } from './strings.js';
import { resultCounts, sweepVerdict, trialVerdict } from './verdict.js';

export interface Sweep {
  status: 'running' | 'ended' | 'cancelled';
  done: number;
  total: number;
  failed: number;
  /** How many of the failed trials had each result. Absent, like the diagnoses, in an older stored sweep. */
  results?: Readonly<Partial<Record<Result, number>>>;
  perSecond: number | null;
  failures: readonly SweepResult[];
  /** How often each kind of fault occurred in all trials together. */
  faults: Readonly<Record<string, number>>;
  without: readonly RuleName[];
  faultRates: FaultRates;
  guided: boolean;
}

export interface ChaosState {
  form: ChaosForm;
  /** The rules that the form offers. */
  rules: readonly RuleName[];
  refusal: Refusal | null;
  /** An error that does not belong to a field. */
  problem: Failure | null;
  /** A sweep has been requested and has not ended. */
  busy: boolean;
  sweep: Sweep | null;
  /** The selected failure. */
  chosen: SweepResult | null;
  shrinking: ShrinkProgress | 'starting' | null;
  /** Shrunk failures, by `keyOf`. */
  shrunk: ReadonlyMap<string, ShrunkFailure>;
}

export const keyOf = ({ style, seed }: Trial): string => `${style} ${seed}`;

/** Failures by result, and then in the order in which they were found. */
export function worstFirst(failures: readonly SweepResult[]): SweepResult[] {
  const rank = ({ diagnosis }: SweepResult) => (diagnosis ? RESULTS.indexOf(resultOf(diagnosis)) : 0);
  return failures.toSorted((a, b) => rank(a) - rank(b));
}

/** Rows of the table of failures. */
const MAX_ROWS = 100;

/** The chaos form, the results of a sweep, and the selected failure. */
export class ChaosView extends PanelView {
  /** Filters the failures by cluster size. 0: no filter. */
  #servers = 0;
  #state: ChaosState | null = null;
  /** The last validation error. `undefined` before the first render, which must not move the focus. */
  #refused: Refusal | null | undefined;
  /** The failure that was last scrolled into view, and its shrunk form at that time. */
  #seen: readonly [chosen: SweepResult | null, small: ShrunkFailure | undefined] | null = null;

  readonly #home: () => URL | null;

  /** `home` gives the site that has the lessons. */
  constructor(host: PanelHost, home: () => URL | null) {
    super(host);
    this.#home = home;
    this.root.classList.add('lab');
    adopt(this.root, css);
    adopt(this.root, ratesCss);
    this.root.addEventListener('submit', (event) => {
      event.preventDefault();
      this.emit('chaos', { do: 'start' });
    });
  }

  update(state: ChaosState): void {
    // Another sweep may have no cluster of this size.
    if (state.sweep?.failures !== this.#state?.sweep?.failures) this.#servers = 0;
    this.#state = state;
    render(
      html`
        ${this.#form(state)}
        <div class="lab-results">
        ${state.sweep || state.busy ? nothing : emptyResults(stringsOf(this.t).empty, stringsOf(this.t).intro)}
        ${state.problem === null ? nothing : html`<p class="lab-problem" role="alert">${this.t.lab.failed(this.t.error(state.problem))}</p>`}
        ${state.busy && state.sweep?.status !== 'running' ? html`<div class="lab-progress"><progress aria-label=${stringsOf(this.t).running}></progress></div>` : nothing}
        ${state.sweep ? this.#sweep(state.sweep, state) : nothing}
        </div>
      `,
      this.root,
    );
    if (state.refusal && this.#refused !== undefined && state.refusal !== this.#refused) {
      this.root.querySelector<HTMLElement>(`#${fieldId(this.id, state.refusal.field)}`)?.focus();
    }
    this.#refused = state.refusal;
    this.#bringIntoView(state);
  }

  /** Scrolls to the selected failure, but only while the focus is in this panel. */
  #bringIntoView({ chosen, shrunk }: ChaosState): void {
    const small = chosen ? shrunk.get(keyOf(chosen)) : undefined;
    const last = this.#seen;
    this.#seen = [chosen, small];
    // A failure that was restored after a reload does not scroll.
    if (chosen && last && (chosen !== last[0] || small !== last[1]) && this.root.contains(this.focused)) {
      this.root.querySelector('.found')?.scrollIntoView({ block: 'nearest' });
    }
  }

  // ---------------------------------------------------------------- form

  #form({ form, rules, refusal, busy }: ChaosState): TemplateResult {
    const { t, id } = this;
    const words = stringsOf(t);
    const host = { t, id, refusal };
    const change = (patch: Partial<ChaosForm>) => this.emit('chaos', { do: 'form', form: patch });
    return html`<form class="lab-form" novalidate aria-label=${t.panels.chaos}>
      <div class="fields">
        ${choiceField(host, 'style', words.style, Object.entries(words.styles) as [Style | 'all', string][], form.style, (style) => change({ style }))}
        ${numberField(host, 'first', words.first, form.first, (first) => change({ first }))}
        ${numberField(host, 'count', words.count, form.count, (count) => change({ count }))}
      </div>
      <p class="quiet style-hint">${words.styleHint[form.style]}</p>
      ${ratesField(t, id, form.faultRates, (faultRates) => change({ faultRates }))}
      ${refusal?.field === 'faultRates' ? refusalText(t, fieldId(id, 'faultRates'), refusal) : nothing}
      ${checkField(host, 'guided', words.guided, form.guided, (guided) => change({ guided }))}
      <p class="quiet style-hint">${words.guidedHint}</p>
      ${rulesField(host, rules, form.without, (without) => change({ without }))}
      ${refusal?.field === 'form' ? refusalText(t, fieldId(id, 'form'), refusal) : nothing}
      ${runButtons(t, 'chaos', busy, () => this.emit('chaos', { do: 'cancel' }))}
    </form>`;
  }

  // ---------------------------------------------------------------- results

  #sweep(sweep: Sweep, state: ChaosState): TemplateResult {
    const words = stringsOf(this.t);
    const { status, done, total, failed, perSecond } = sweep;
    const isRunning = status === 'running';
    const fixedRates = ratesText(sweep.faultRates, this.t);
    const parts = [
      words.progress(done, total),
      ...(perSecond === null ? [] : [words.pace(pace(perSecond))]),
      ...resultCounts(sweep, this.t),
    ];
    return html`
      ${
        isRunning
          ? html`<div class="lab-progress">
              <progress max=${total} value=${done} aria-label=${words.running}></progress>
              <p>${parts.join(' · ')}</p>
            </div>`
          : sweepVerdict(sweep, { t: this.t, home: this.#home() })
      }
      ${fixedRates === null ? nothing : html`<p class="quiet">${words.faultRates.sweptWith(fixedRates)}</p>`}
      ${sweep.guided ? html`<p class="quiet">${words.wasGuided}</p>` : nothing}
      <div class="lab-failures">
        ${failed > 0 ? html`<div>${this.#table(sweep, state)}</div>` : nothing}
        ${state.chosen ? this.#found(state.chosen, state) : nothing}
      </div>
      ${isRunning ? nothing : this.#faults(sweep)}`;
  }

  #faults({ faults }: Sweep): TemplateResult | typeof nothing {
    const words = stringsOf(this.t);
    const all = Object.entries(faults).sort(([, a], [, b]) => b - a);
    if (all.length === 0) return nothing;
    const sum = all.reduce((total, [, count]) => total + count, 0);
    return html`<details class="faults-done"><summary class="quiet">${words.faults(sum)}</summary>
      <ul class="quiet">${all.map(([kind, count]) => html`<li>${words.fault[kind] ?? kind}: ${decimal(count)}</li>`)}</ul>
    </details>`;
  }

  #table({ failures, failed }: Sweep, state: ChaosState): TemplateResult {
    const { t } = this;
    const words = stringsOf(t);
    const { column } = words;
    const sizes = [...new Set(failures.map(({ servers }) => servers))].sort((a, b) => a - b);
    const fitting = failures.filter(({ servers }) => this.#servers === 0 || servers === this.#servers);
    const rows = worstFirst(fitting).slice(0, MAX_ROWS);
    const isMixed = failures.some(({ style }) => style !== failures[0]?.style);
    // Beyond `MAX_FAILURES`, only the total is known.
    const all = this.#servers === 0 ? failed : failed > failures.length ? 0 : fitting.length;
    return html`
      <div class="table-bar">
        <h3>${words.table}</h3>
        <label class="quiet">${words.servers} <select name="servers-of" @change=${(event: Event) => this.#choose(Number((event.target as HTMLSelectElement).value))}>
          <option value="0" .selected=${this.#servers === 0}>${words.anyServers}</option>
          ${sizes.map((size) => html`<option value=${size} .selected=${size === this.#servers}>${size}</option>`)}
        </select></label>
      </div>
      <div class="lab-table scroller" tabindex="0" role="region" aria-label=${words.table}>
        <table>
          <thead><tr><th scope="col">${column.seed}</th><th scope="col" class="words">${column.broken}</th><th scope="col"><span class="visually-hidden">${words.shrink}</span></th>${isMixed ? html`<th scope="col" class="words">${column.style}</th>` : nothing}<th scope="col">${column.servers}</th></tr></thead>
          <tbody>${rows.map((trial) => this.#row(trial, state, isMixed))}</tbody>
        </table>
      </div>
      ${rows.length < all ? html`<p class="quiet">${words.rows(rows.length, all)}</p>` : nothing}`;
  }

  #row(trial: SweepResult, { chosen, shrunk, shrinking }: ChaosState, isMixed: boolean): TemplateResult {
    const words = stringsOf(this.t);
    const isChosen = chosen !== null && keyOf(chosen) === keyOf(trial);
    const small = shrunk.get(keyOf(trial));
    const isBusy = isChosen && shrinking !== null;
    // One button for both, so that the focus stays where it is.
    const button = html`<button type="button" class="small" data-do=${small ? 'choose' : 'shrink'} aria-pressed=${small ? String(isChosen) : nothing} aria-disabled=${isBusy ? 'true' : nothing}
      aria-label=${small ? words.showLabel(trial.seed) : words.shrinkLabel(trial.seed)}
      @click=${() => isBusy || this.emit('chaos', { do: small ? 'choose' : 'shrink', trial })}>${small ? words.show : words.shrink}</button>`;
    return html`<tr class=${isChosen ? 'chosen' : ''} data-seed=${trial.seed}>
      <th scope="row">${trial.seed}</th><td class="words">${this.#result(trial)} ${failureTitle(trial, this.t)}</td><td>${button}</td>
      ${isMixed ? html`<td class="words">${words.styles[trial.style]}</td>` : nothing}<td>${trial.servers}</td>
    </tr>`;
  }

  #result({ diagnosis }: SweepResult): TemplateResult | typeof nothing {
    const result = diagnosis && resultOf(diagnosis);
    return result ? html`<span class="lab-result ${result}">${this.t.diagnosis.results[result]}</span>` : nothing;
  }

  #choose(servers: number): void {
    this.#servers = servers;
    if (this.#state) this.update(this.#state);
  }

  // ---------------------------------------------------------------- one failure

  #found(trial: SweepResult, { shrinking, shrunk }: ChaosState): TemplateResult {
    const { t } = this;
    const words = stringsOf(t);
    const small = shrunk.get(keyOf(trial));
    const shown = small ?? trial;
    const { diagnosis, problem = '', property = '' } = shown;
    const shrink = () => {
      this.emit('chaos', { do: 'shrink', trial });
      this.#focusRow();
    };
    return html`<section class="found ${diagnosis ? resultOf(diagnosis) : ''}" aria-label=${words.found(trial.seed)}>
      <h3>${words.found(trial.seed)} · ${failureTitle(shown, t)}</h3>
      ${diagnosis ? trialVerdict(diagnosis, { t, home: this.#home() }) : html`<p>${t.lab.problem(problem, property)}</p>`}
      ${shrinking === null ? nothing : this.#shrinking(shrinking)}
      ${small ? this.#small(small) : nothing}
      ${small || shrinking ? nothing : html`<button type="button" class="primary" data-do="shrink-chosen" @click=${shrink}>${words.shrinkChosen}</button>`}
    </section>`;
  }

  #shrinking(progress: ShrinkProgress | 'starting'): TemplateResult {
    const words = stringsOf(this.t);
    const known = progress === 'starting' ? null : progress;
    return html`<div class="lab-progress">
      <progress aria-label=${words.shrink} max=${known?.actionsBefore || 1} value=${known ? known.actionsBefore - known.actions : 0}></progress>
      <p>${known ? words.shrinking(known.runs, known.actions, known.actionsBefore) : '…'}
        <button type="button" class="small" data-do="cancel-shrink" @click=${() => this.#cancelShrink()}>${this.t.lab.cancel}</button></p>
    </div>`;
  }

  #cancelShrink(): void {
    this.emit('chaos', { do: 'cancelShrink' });
    this.#focusRow();
  }

  /** The pressed button disappears, so the focus moves to the button in the failure's row. */
  #focusRow(): void {
    this.root.querySelector<HTMLElement>('tr.chosen button')?.focus();
  }

  #small(failure: ShrunkFailure): TemplateResult {
    const { scenario, property, actions, actionsBefore, runs, diagnosis } = failure;
    const { t } = this;
    const words = stringsOf(t);
    const { servers, seed = null } = scenario.cluster;
    const faults = neededFaults(failure, t);
    const listed = faults.length === 0 ? html`<p>${t.diagnosis.noFaults}</p>` : lineList(faults, t);
    return html`
      <h4>${t.diagnosis.needs}</h4>
      ${diagnosis ? listed : steps(scenario, t)}
      <p class="quiet">${words.cluster(servers, seed)} ${actionsBefore > actions ? words.shrunk(actions, actionsBefore, runs) : nothing}</p>
      ${takes(
        {
          play: () => this.emit('openScenario', { scenario, breaks: property, play: true }),
          open: () => this.emit('openScenario', { scenario, breaks: property, play: false }),
          take: (as) => this.emit('chaos', { do: 'take', as, scenario }),
          hasLink: this.#home() !== null,
        },
        t,
      )}`;
  }
}

/** What went wrong. Without a diagnosis, the name of the property that failed. */
export function failureTitle(
  { diagnosis, property = '' }: Pick<SweepResult, 'diagnosis' | 'property'>,
  t: PanelHost['t'],
): string {
  if (diagnosis) return symptomTitle(diagnosis.symptom, t);
  const named = INVARIANTS.find(([id]) => id === property)?.[1] ?? null;
  const name = named === null ? (t.lab.property[property] ?? property) : t.invariantName(property, named);
  return /^[A-Z]\d+$/.test(property) ? `${name} (${property})` : name;
}
