// The list of recent runs, which the title's menu opens.

import { html, nothing, render, type TemplateResult } from 'lit';
import type { Language } from '../../src/i18n/index.js';
import css from './dialog.css?inline';
import { MAX_DAYS, MAX_RUNS } from './run-database.js';
import type { OpenFailure, SandboxRuns } from './sandbox-runs.js';
import { STRINGS, type Strings } from './strings.js';
import { describeRun, type Summary } from './summary.js';

const sheet = new CSSStyleSheet();
sheet.replaceSync(css);
document.adoptedStyleSheets = [...document.adoptedStyleSheets, sheet];

export async function showRecentRuns(runs: SandboxRuns, language: Language): Promise<void> {
  await new RecentRunsDialog(runs, language).show();
}

class RecentRunsDialog {
  readonly #runs: SandboxRuns;
  readonly #language: Language;
  readonly #t: Strings;
  readonly #dialog = document.createElement('dialog');
  /** `null` until storage has answered. */
  #summaries: Summary[] | null = null;
  #failure: OpenFailure | null = null;
  #isConfirming = false;
  /** The key of the run that is being opened. */
  #opening: string | null = null;

  constructor(runs: SandboxRuns, language: Language) {
    this.#runs = runs;
    this.#language = language;
    this.#t = STRINGS[language];
  }

  async show(): Promise<void> {
    const dialog = this.#dialog;
    dialog.className = 'recent-runs';
    dialog.setAttribute('aria-labelledby', 'recent-runs-heading');
    dialog.addEventListener('close', () => dialog.remove());
    // The children fill the dialog, so only a click on the backdrop has it as its target.
    dialog.addEventListener('click', ({ target }) => target === dialog && dialog.close());
    addEventListener('hashchange', () => dialog.close(), { once: true });
    this.#draw();
    document.body.append(dialog);
    dialog.showModal();
    await this.#refresh();
    dialog.querySelector<HTMLElement>('li button')?.focus();
  }

  async #refresh(): Promise<void> {
    try {
      this.#summaries = await this.#runs.list();
    } catch {
      this.#failure = 'unavailable';
    }
    this.#draw();
  }

  async #open(key: string): Promise<void> {
    if (this.#opening) return;
    this.#opening = key;
    this.#failure = null;
    this.#draw();
    this.#failure = await this.#runs.open(key);
    this.#opening = null;
    if (this.#failure === null) this.#dialog.close();
    else if (this.#failure === 'gone') await this.#refresh();
    else this.#draw();
  }

  async #clear(): Promise<void> {
    this.#failure = await this.#runs.clear().then(
      () => null,
      () => 'unavailable' as const,
    );
    this.#isConfirming = false;
    await this.#refresh();
    this.#dialog.querySelector<HTMLElement>('header button')?.focus();
  }

  #confirm(isConfirming: boolean): void {
    this.#isConfirming = isConfirming;
    this.#draw();
    this.#dialog.querySelector<HTMLElement>('footer button:last-child')?.focus();
  }

  #draw(): void {
    const t = this.#t;
    const summaries = this.#summaries ?? [];
    render(
      html`
        <header>
          <h2 id="recent-runs-heading">${t.heading}</h2>
          <button type="button" class="small" @click=${() => this.#dialog.close()}>${t.close}</button>
        </header>
        ${this.#summaries?.length === 0 ? html`<p class="empty">${t.empty}</p>` : nothing}
        ${summaries.length > 0 ? html`<ul>${summaries.map((summary) => this.#row(summary))}</ul>` : nothing}
        <p class="failure" role="alert">${this.#failure ? t[this.#failure] : nothing}</p>
        <footer>${this.#footer(summaries.length > 0)}</footer>`,
      this.#dialog,
    );
  }

  #row(summary: Summary): TemplateResult {
    const { key } = summary;
    const [name, ...details] = describeRun(summary, this.#language);
    const isShown = key === this.#runs.shownKey;
    return html`<li><button type="button" class="ghost" aria-current=${isShown || nothing} aria-busy=${key === this.#opening} @click=${() => this.#open(key)}>
      <span><b>${name}</b> · <span>${details.join(' · ')}</span></span>${isShown ? html`<small aria-hidden="true">${this.#t.shown}</small>` : nothing}
    </button></li>`;
  }

  #footer(canClear: boolean): TemplateResult {
    const t = this.#t;
    if (this.#isConfirming)
      return html`<p class="question" role="alert">${t.confirmClear}</p>
        <button type="button" class="small delete" @click=${() => this.#clear()}>${t.deleteAll}</button>
        <button type="button" class="small" @click=${() => this.#confirm(false)}>${t.cancel}</button>`;
    return html`<p>${t.limits(MAX_RUNS, MAX_DAYS)}</p>
      <button type="button" class="small ghost" ?hidden=${!canClear} @click=${() => this.#confirm(true)}>${t.clear}</button>`;
  }
}
