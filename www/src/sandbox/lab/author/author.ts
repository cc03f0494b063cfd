import { html, nothing, render, type TemplateResult } from 'lit';
import type { Condition, Scenario, Words } from '../../../analysis/index.js';
import type { AuthorWords } from '../../../i18n/en/features/author.js';
import type { Problem, RunFailure } from '../../../scenario/scenario-problem.js';
import type { AuthorCommand } from '../../../store/commands/author-command.js';
import { adopt } from '../../../ui/sheet.js';
import { type PanelHost, PanelView } from '../../../ui/view.js';
import { isComposing } from '../../../util/key-event.js';
import { shortcutKey } from '../../../util/shortcut-key.js';
import css from './author.css?inline';
import { type Exports, exportSection } from './export-section.js';
import { linesOf, type Row, stepList, textOf } from './steps.js';

export interface AuthorState {
  /** The current simulated time. */
  nowMs: number;
  isRecording: boolean;
  /** The steps of the current run, while there is no draft or a recording is running. */
  recorded: { rows: Row[]; scriptLines: number };
  draft: AuthorDraft | null;
  /** Conditions that hold now and can become assertions. */
  claims: readonly Condition[];
  canUndo: boolean;
}

/** The scenario being edited. */
export interface AuthorDraft {
  scenario: Scenario;
  rows: Row[];
  trial: Trial;
  exports: Exports;
  editor: { isOpen: boolean; isLoading: boolean; problems: readonly Problem[] };
}

/** The result of the draft's dry run. */
export type Trial =
  | { is: 'running' }
  | { is: 'refused'; problem: Problem }
  | {
      is: 'done';
      endMs: number | null;
      claims: { held: number; all: number };
      problems: readonly RunFailure[];
      /** From this time on, the replay differs from the recorded run. */
      divergenceMs: number | null;
    };

/** The Author tab: recording, editing, preview and export. */
export class AuthorView extends PanelView {
  /** The container of the JSON editor. */
  readonly code = document.createElement('div');
  readonly #words: AuthorWords;
  #state: AuthorState | null = null;
  /** The step whose caption field gets the focus at the next render. */
  #writing: number | null = null;
  /** Whether the user has just opened the editor. */
  #isOpening = false;

  constructor(host: PanelHost, words: AuthorWords) {
    super(host);
    this.#words = words;
    this.code.className = 'author-code';
    adopt(this.root, css);
    this.root.addEventListener('keydown', (event) => this.#onKey(event));
  }

  update(state: AuthorState): void {
    this.#state = state;
    const { draft } = state;
    render(
      html`
        ${draft || state.isRecording ? nothing : this.#intro()}
        ${this.#bar(state)}
        ${draft && !state.isRecording ? this.#draft(draft) : this.#recorded(state)}
      `,
      this.root,
    );
    if (this.#isOpening && draft?.editor.isOpen && !draft.editor.isLoading) {
      this.#isOpening = false;
      const text = this.code.querySelector<HTMLElement>('[contenteditable]');
      this.code.scrollIntoView({ block: 'nearest' });
      text?.focus({ preventScroll: true });
    }
    if (this.#writing !== null) {
      const field = this.root.querySelector<HTMLElement>(`[data-step="${this.#writing}"] textarea`);
      if (field) this.#writing = null;
      field?.focus();
    }
  }

  /** Focuses the caption of a step as soon as it is rendered. */
  write(at: number): void {
    this.#writing = at;
  }

  #intro(): TemplateResult {
    const words = this.#words;
    return html`
      <p class="author-intro">${words.intro}</p>
      <ol class="author-how">${words.how.map(([what, text]) => html`<li><b>${what}</b> ${text}</li>`)}</ol>`;
  }

  #bar(state: AuthorState): TemplateResult {
    const words = this.#words;
    const { isRecording, draft, nowMs, recorded, canUndo } = state;
    const button = (
      name: string,
      label: string | TemplateResult,
      hint: string,
      command: AuthorCommand,
      isMain = false,
    ) =>
      html`<button type="button" class=${isMain ? 'primary' : ''} data-do=${name} title=${hint} @click=${() => this.#command(command)}>${label}</button>`;
    const record = html`<span class="record-mark" aria-hidden="true"></span> ${draft ? words.recordAgain : words.record} <kbd>R</kbd>`;
    return html`
      <div class="buttons author-bar">
        ${
          isRecording
            ? html`<span class="author-live"><span class="record-mark" aria-hidden="true"></span> <b>${words.recording}</b> ${words.recorded(linesOf(recorded.rows))}</span>
              ${button('stop-recording', html`<span class="stop-mark" aria-hidden="true"></span> ${words.stop} <kbd>R</kbd>`, words.stopHint, { do: 'stop' }, true)}`
            : draft
              ? button('preview', `▶ ${words.preview}`, words.previewHint, { do: 'preview' }, true)
              : html`${button('record', record, words.recordHint, { do: 'record' }, true)}${button('use-run', words.use, words.useHint, { do: 'use' })}`
        }
        ${isRecording || draft ? html`${button('caption-here', html`+ ${words.caption(nowMs)} <kbd>A</kbd>`, words.captionHint, { do: 'captionHere' })}${this.#claim(state)}` : nothing}
        ${draft && !isRecording ? html`${button('record', record, words.recordAgainHint, { do: 'record' })}` : nothing}
        ${canUndo && !isRecording ? button('undo', words.undo, `${words.undo} (Ctrl+Z)`, { do: 'undo' }) : nothing}
        ${
          isRecording
            ? nothing
            : html`<button type="button" data-do="open-json" @click=${() => this.root.querySelector<HTMLInputElement>('input[type="file"]')?.click()}>${words.openJson}</button>
              <input type="file" hidden accept=".json,application/json" aria-label=${words.openJson} @change=${this.#onFile} />`
        }
      </div>`;
  }

  #claim({ claims, nowMs }: AuthorState): TemplateResult {
    const words = this.#words;
    const add = (event: Event) => {
      const details = (event.target as HTMLElement).closest('details');
      const claim = claims[details?.querySelector('select')?.selectedIndex ?? 0];
      if (details) details.open = false;
      if (claim) this.#command({ do: 'claimHere', claim });
    };
    return html`
      <details class="author-claim">
        <summary class="button">+ ${words.claim}</summary>
        <div class="author-menu">
          ${
            claims.length === 0
              ? html`<p class="quiet">${words.claimNone}</p>`
              : html`<label>${words.claimTitle(nowMs)} <select>${claims.map((claim) => html`<option>${words.condition(claim) ?? JSON.stringify(claim)}</option>`)}</select></label>
                <button type="button" data-do="add-claim" @click=${add}>${words.addClaim}</button>`
          }
        </div>
      </details>`;
  }

  #recorded({ recorded }: AuthorState): TemplateResult {
    const words = this.#words;
    const { rows, scriptLines } = recorded;
    return html`
      ${scriptLines > 0 ? html`<p class="quiet">${words.ofScript(scriptLines)}</p>` : nothing}
      ${rows.length === 0 ? html`<p class="quiet">${words.noSteps}</p>` : stepList(rows, this.#host)}`;
  }

  #draft(draft: AuthorDraft): TemplateResult {
    const words = this.#words;
    const { scenario, rows, exports } = draft;
    return html`
      ${this.#trial(draft.trial)}
      <div class="author-columns">
      <div>
      <section aria-labelledby="${this.id}-about">
        <h3 id="${this.id}-about">${words.about}</h3>
        <div class="author-about">
          ${this.#field('title-en', words.title, 'en', scenario.title.en, (en) => ({ do: 'title', title: both(scenario.title, { en }) }))}
          ${this.#field('title-zh', words.titleZh, 'zh-Hans', scenario.title.zh ?? '', (zh) => ({ do: 'title', title: both(scenario.title, { zh }) }))}
          ${this.#field('question-en', words.question, 'en', scenario.question?.en ?? '', (en) => ({ do: 'question', question: both(scenario.question, { en }) }))}
          ${this.#field('question-zh', words.questionZh, 'zh-Hans', scenario.question?.zh ?? '', (zh) => ({ do: 'question', question: both(scenario.question, { zh }) }))}
        </div>
      </section>
      <section aria-labelledby="${this.id}-steps">
        <h3 id="${this.id}-steps">${words.steps}</h3>
        ${rows.length === 0 ? html`<p class="quiet">${words.noSteps}</p>` : stepList(rows, this.#host)}
      </section>
      </div>
      <div>${exportSection(exports, this.#host)} ${this.#editor(draft)}</div>
      </div>`;
  }

  #trial(trial: Trial): TemplateResult {
    const words = this.#words;
    switch (trial.is) {
      case 'running':
        return html`<p class="author-trial quiet">${words.rehearsing}</p>`;
      case 'refused':
        return html`<p class="author-trial broken">${words.refused} ${this.#describe(trial.problem)}</p>`;
      case 'done': {
        const { endMs, claims, problems, divergenceMs } = trial;
        const isFine = problems.length === 0 && divergenceMs === null && endMs !== null;
        return html`
          <div class="author-trial ${isFine ? 'fine' : 'broken'}">
            <p>${isFine ? '✓ ' : ''}${endMs === null ? words.endless : words.runs(endMs, claims)}</p>
            ${
              divergenceMs === null
                ? nothing
                : html`<p>${words.diverges(Math.round(divergenceMs))}</p>
                  <button type="button" class="small" @click=${() => this.emit('sharing', true)}>${words.shareExact}</button>`
            }
            ${problems.length > 0 ? html`<p>${words.goesWrong}</p><ul>${problems.slice(0, 5).map((problem) => html`<li>${words.problem(problem)}</li>`)}</ul>` : nothing}
          </div>`;
      }
    }
  }

  #field(
    name: string,
    label: string,
    lang: string,
    value: string,
    command: (value: string) => AuthorCommand,
  ): TemplateResult {
    const isChinese = lang !== 'en';
    return html`<label lang=${isChinese ? 'zh-Hans' : nothing}>${label}
      <input type="text" name=${name} lang=${lang} maxlength="300" autocomplete="off" .value=${value} @input=${(event: Event) => this.#command(command(textOf(event)))} /></label>`;
  }

  #editor({ editor }: AuthorDraft): TemplateResult {
    const words = this.#words;
    const { isOpen, isLoading, problems } = editor;
    return html`
      <section class="author-editor">
        <button type="button" data-do="edit-json" aria-expanded=${String(isOpen)} @click=${() => {
          this.#isOpening = !isOpen;
          this.#command({ do: 'edit', open: !isOpen });
        }}>${isOpen ? words.editHide : words.edit}</button>
        ${isLoading ? html`<p class="quiet">${words.loadingEditor}</p>` : nothing}
        <div ?hidden=${!isOpen || isLoading}>
          ${this.code}
          <p class="quiet">${problems.length === 0 ? `✓ ${words.fine}` : `⚠ ${words.mistakes(problems.length)}`} ${words.editHint}</p>
          ${
            problems.length === 0
              ? nothing
              : html`<ol class="author-problems" aria-label=${words.mistakesLabel}>
                  ${problems.map((problem) => html`<li><button type="button" class="plain" data-at=${problem.from} @click=${() => this.#goTo(problem)}>${this.#describe(problem)}</button></li>`)}
                </ol>`
          }
        </div>
      </section>`;
  }

  #describe({ line, path, wrong }: Problem): TemplateResult {
    const words = this.#words;
    return html`<b>${words.place(line, path)}</b>: ${words.wrong(wrong)}`;
  }

  #goTo({ from }: Problem): void {
    this.code.dispatchEvent(new CustomEvent('go-to', { detail: from }));
  }

  #onKey(event: KeyboardEvent): void {
    const isUndo =
      shortcutKey(event).toLowerCase() === 'z' && (event.ctrlKey || event.metaKey) && !event.shiftKey && !event.altKey;
    const target = event.target as HTMLElement;
    // During a recording, Ctrl+Z undoes actions on the run instead.
    if (!isUndo || isComposing(event) || this.#state?.isRecording || target.closest('input, textarea, .author-code'))
      return;
    event.preventDefault();
    this.#command({ do: 'undo' });
  }

  readonly #command = (command: AuthorCommand): void => this.emit('author', command);

  get #host() {
    return {
      t: this.t,
      words: this.#words,
      id: this.id,
      command: this.#command,
      remove: this.#remove,
      move: this.#move,
    };
  }

  /** Removes a step and focuses the next one, or the Caption button. */
  readonly #remove = (at: number): void => {
    this.#command({ do: 'remove', at });
    const rows = linesOf(this.#state?.draft?.rows ?? []);
    const next = this.root.querySelector<HTMLElement>(`[data-step="${Math.min(at, rows - 1)}"] [data-do="remove"]`);
    (next ?? this.root.querySelector<HTMLElement>('[data-do="caption-here"]'))?.focus();
  };

  readonly #move = (at: number, by: -1 | 1): void => {
    this.#command({ do: 'move', at, by });
    const button = (name: string) =>
      this.root.querySelector<HTMLElement>(`[data-step="${at + by}"] [data-do="${name}"]`);
    const [same, back] = by < 0 ? ['up', 'down'] : ['down', 'up'];
    (button(same) ?? button(back))?.focus();
  };

  readonly #onFile = (event: Event): void => {
    const input = event.target as HTMLInputElement;
    const files = [...(input.files ?? [])];
    // The same file may be chosen again.
    input.value = '';
    if (files.length > 0) this.#command({ do: 'open', files });
  };
}

function both(before: Words | undefined, change: Partial<Words>): Words {
  const { en, zh = '' } = { en: '', ...before, ...change };
  return zh === '' ? { en } : { en, zh };
}
