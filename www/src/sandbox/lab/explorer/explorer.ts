import { html, nothing, render, type TemplateResult } from 'lit';
import { isSafetyRule } from '../../../analysis/cluster/rules.js';
import type { Counterexample, Exploration, ExplorerProgress, Failure, RuleName } from '../../../analysis/index.js';
import type { PanelStrings } from '../../../i18n/index.js';
import { decimal } from '../../../i18n/numbers.js';
import { type Bound, COUNTS, type ExplorerForm, SIZES } from '../../../store/commands/explorer-command.js';
import { figureButtons } from '../../../ui/graphics/buttons.js';
import type { Picture } from '../../../ui/graphics/caption.js';
import { marksFromDom } from '../../../ui/graphics/dom-to-marks.js';
import { adopt } from '../../../ui/sheet.js';
import { type PanelHost, PanelView } from '../../../ui/view.js';
import {
  checkField,
  choiceField,
  type FormHost,
  fieldId,
  numberField,
  type Refusal,
  rulesField,
  runButtons,
} from '../shared/fields.js';
import { memory, pace } from '../shared/format.js';
import { emptyResults, steps, takes } from '../shared/found.js';
import labCss from '../shared/lab.css?inline';
import { chart, table } from './depths.js';
import { EXAMPLES, exampleOf } from './examples.js';
import css from './explorer.css?inline';
import { SEARCHED } from './invariants.js';

export interface Search {
  progress: ExplorerProgress;
  perSecond: number | null;
  status: 'running' | 'ended' | 'cancelled';
  /** The configuration that the search ran with. */
  servers: number;
  without: readonly RuleName[];
  /** `null` until the search has ended. */
  result: Exploration | null;
}

export interface ExplorerState {
  form: ExplorerForm;
  rules: readonly RuleName[];
  refusal: Refusal | null;
  problem: Failure | null;
  /** A search has been requested and has not ended. */
  busy: boolean;
  search: Search | null;
}

/** The explorer form, the progress of a search, and its counterexample. */
export class ExplorerView extends PanelView {
  /** The width that was available to the chart when it was last drawn. */
  #width = 0;
  #state: ExplorerState | null = null;
  #asTable = false;
  /** The last validation error. `undefined` before the first render, which must not move the focus. */
  #refused: Refusal | null | undefined;
  /** The result that was last scrolled into view. */
  #seen: Exploration | null = null;

  readonly #home: () => URL | null;

  /** `home` gives the site that opens links. */
  constructor(host: PanelHost, home: () => URL | null) {
    super(host);
    this.#home = home;
    this.root.classList.add('lab');
    adopt(this.root, labCss);
    adopt(this.root, css);
    this.root.addEventListener('submit', (event) => {
      event.preventDefault();
      this.emit('explorer', { do: 'start' });
    });
  }

  update(state: ExplorerState): void {
    this.#state = state;
    this.#draw();
    if (state.refusal && this.#refused !== undefined && state.refusal !== this.#refused)
      this.#focus(state.refusal.field);
    this.#refused = state.refusal;
    this.#bringIntoView(state.search?.result ?? null);
  }

  /** Scrolls to a new result, but only while the focus is in this panel. */
  #bringIntoView(result: Exploration | null): void {
    if (result === this.#seen) return;
    this.#seen = result;
    if (result && this.root.contains(this.focused)) {
      this.root.querySelector(result.counterexample ? '.found' : '.search-facts')?.scrollIntoView({ block: 'nearest' });
    }
  }

  #draw(): void {
    const state = this.#state;
    if (!state) return;
    render(this.#template(state), this.root);
    const width = this.root.querySelector('.search-facts')?.clientWidth ?? 0;
    if (width === this.#width) return;
    this.#width = width;
    if (state.search) render(this.#template(state), this.root);
  }

  #template(state: ExplorerState): TemplateResult {
    const { t } = this;
    return html`
        ${this.#form(state)}
        <div class="lab-results">
        ${state.search || state.busy ? nothing : emptyResults(t.explorer.empty, t.explorer.intro)}
        ${state.problem === null ? nothing : html`<p class="lab-problem" role="alert">${t.lab.failed(t.error(state.problem))}</p>`}
        ${state.busy && state.search?.status !== 'running' ? html`<div class="lab-progress"><progress aria-label=${t.explorer.running}></progress></div>` : nothing}
        ${state.search ? this.#search(state.search) : nothing}
        </div>
      `;
  }

  #focus(field: string): void {
    const input = this.root.querySelector<HTMLElement>(`#${fieldId(this.id, field)}`);
    const folded = input?.closest('details');
    if (folded) folded.open = true;
    input?.focus();
  }

  // ---------------------------------------------------------------- form

  #form({ form, rules, refusal, busy }: ExplorerState): TemplateResult {
    const { t, id } = this;
    const words = t.explorer;
    const host = { t, id, refusal };
    const change = (patch: Partial<ExplorerForm>) => this.emit('explorer', { do: 'form', form: patch });
    const bound = (name: Bound) =>
      numberField(host, name, words.bound[name], form.bounds[name], (value) =>
        change({ bounds: { ...form.bounds, [name]: value } }),
      );
    const invariants = SEARCHED.map(([one, name]) => [one, `${t.invariantName(one, name)} (${one})`] as const);
    return html`<form class="lab-form" novalidate aria-label=${t.panels.explorer}>
      <div class="fields">
        ${this.#examples(form, host, change)}
        ${numberField(host, 'servers', words.servers, form.servers, (servers) => change({ servers }))}
        ${numberField(host, 'spares', words.spares, form.spares, (spares) => change({ spares }))}
        ${choiceField(host, 'begin', words.begin, Object.entries(words.begins) as [ExplorerForm['begin'], string][], form.begin, (begin) => change({ begin }))}
      </div>
      <div class="fields">${choiceField(host, 'promise', words.promise, [['', words.anyPromise], ...invariants], form.promise, (promise) => change({ promise }))}</div>
      ${rulesField(host, rules, form.without, (without) => change({ without }))}
      <fieldset>
        <legend>${words.often}</legend>
        <div class="fields narrow">${COUNTS.map(bound)}</div>
      </fieldset>
      <details>
        <summary>${words.sizes}</summary>
        <p class="quiet style-hint">${words.sizesHint}</p>
        <div class="fields narrow">${SIZES.map(bound)}</div>
      </details>
      <details>
        <summary>${words.reductions}</summary>
        <div class="lab-checks">
          ${checkField(host, 'symmetry', words.symmetry, form.symmetry, (symmetry) => change({ symmetry }))}
          ${checkField(host, 'dropStale', words.dropStale, form.dropStale, (dropStale) => change({ dropStale }))}
        </div>
      </details>
      ${checkField(host, 'slowDisks', words.slowDisks, form.slowDisks, (slowDisks) => change({ slowDisks }))}
      ${runButtons(t, 'explorer', busy, () => this.emit('explorer', { do: 'cancel' }))}
    </form>`;
  }

  /** The list of preset searches. */
  #examples(form: ExplorerForm, host: FormHost, change: (form: ExplorerForm) => void): TemplateResult {
    const { t } = this;
    const words = t.explorer;
    const choices = EXAMPLES.map(({ rule }, i): [string, string] => [
      String(i),
      rule === null ? words.exampleAllRules : words.exampleWithout(t.ruleName(rule)),
    ]);
    const known = exampleOf(form);
    const chosen = known ? String(EXAMPLES.indexOf(known)) : '';
    return choiceField(host, 'example', words.example, [['', words.exampleOwn], ...choices], chosen, (value) => {
      const picked = EXAMPLES[Number(value)];
      if (value !== '' && picked) change(picked.form);
    });
  }

  // ---------------------------------------------------------------- results

  #search(search: Search): TemplateResult {
    const { t } = this;
    const words = t.explorer;
    const { progress, perSecond, status, result } = search;
    const found = result?.counterexample ?? null;
    return html`
      ${status === 'running' ? html`<div class="lab-progress"><progress aria-label=${words.running}></progress></div>` : this.#verdict(search)}
      <div class="lab-failures">
      ${found ? this.#found(found) : nothing}
      <div>
      <dl class="search-facts">
        ${fact(words.states, decimal(progress.states))}
        ${fact(words.depth, String(progress.depth))}
        ${fact(words.waiting, decimal(progress.frontier))}
        ${fact(words.pace, perSecond === null ? '–' : pace(perSecond))}
        ${fact(words.memory, memory(progress.bytes + progress.tableBytes))}
      </dl>
      <div class="table-bar">
        <h3>${words.perDepth}</h3>
        <span class="segmented" role="group" aria-label=${words.perDepth}>
          <button type="button" class="small" data-do="depths-chart" aria-pressed=${!this.#asTable} @click=${() => this.#showAs(false)}>${words.asChart}</button>
          <button type="button" class="small" data-do="depths-table" aria-pressed=${this.#asTable} @click=${() => this.#showAs(true)}>${words.asTable}</button>
        </span>
        <span class="group">${figureButtons(t, 'explorer', (command) => this.emit('figure', command))}</span>
      </div>
      ${this.#asTable ? table(progress.perDepth, t) : chart(progress.perDepth, Math.max(200, this.#width), t)}
      </div>
      </div>`;
  }

  #verdict(search: Search): TemplateResult {
    const { kind, text } = verdictOf(search, this.t);
    return html`<div class="lab-verdict ${kind}"><p>${text}</p></div>`;
  }

  #found({ scenario, invariants: [promise] }: Counterexample): TemplateResult {
    const { t } = this;
    return html`<section class="found" aria-label=${t.explorer.counterexample}>
      <h3>${t.explorer.counterexample}</h3>
      ${promise ? html`<p class="quiet">${t.lab.statement(promise.id, promise.statement)}</p>` : nothing}
      ${steps(scenario, t)}
      ${takes(
        {
          play: () => this.emit('openScenario', { scenario, breaks: promise?.id ?? null, play: true }),
          open: () => this.emit('openScenario', { scenario, breaks: promise?.id ?? null, play: false }),
          take: (as) => this.emit('explorer', { do: 'take', as, scenario }),
          hasLink: this.#home() !== null,
        },
        t,
      )}
    </section>`;
  }

  /** The chart, also while the table is shown; `undefined` if nothing has been searched. */
  figure(): Picture | null | undefined {
    if (!this.#state) return null;
    const { search } = this.#state;
    if (!search) return undefined;
    const asTable = this.#asTable;
    this.#showAs(false);
    const picture = marksFromDom(this.root.querySelector('.depths') as Element);
    this.#showAs(asTable);
    const { servers, without } = search;
    const words = this.t.explorer;
    const instead = { id: 'search', title: words.figure(servers), rulesOff: without.filter(isSafetyRule).length };
    return picture && { ...picture, about: words.perDepth, instead };
  }

  #showAs(asTable: boolean): void {
    this.#asTable = asTable;
    this.#draw();
  }
}

/** How a search ended, in a sentence. */
export function verdictOf(
  { progress, status, result }: Search,
  t: PanelStrings,
): { kind: 'ok' | 'broken' | 'limit'; text: string } {
  const words = t.explorer;
  const { states, depth, verdict } = progress;
  if (status === 'cancelled') return { kind: 'limit', text: words.cancelled(states) };
  if (verdict === 'exhausted') return { kind: 'ok', text: words.exhausted(states) };
  if (verdict === 'depthReached') return { kind: 'limit', text: words.depthReached(depth) };
  if (verdict === 'statesReached') return { kind: 'limit', text: words.statesReached(states) };
  const { invariants = [], steps: count = 0 } = result?.counterexample ?? {};
  const names = invariants.map(({ id, name }) => `${t.invariantName(id, name)} (${id})`).join(', ');
  return { kind: 'broken', text: words.violated(names, count) };
}

function fact(name: string, value: string): TemplateResult {
  return html`<div><dt>${name}</dt><dd>${value}</dd></div>`;
}
