import { html, render } from 'lit';
import type { CoreStrings } from '../i18n/index.js';
import { View, type ViewHost } from '../ui/view.js';

export interface FatalState {
  message: string;
  /** The text for a bug report. It is empty unless the failure is a bug in the engine. */
  report: string;
  /** `panic`: a bug; `load`: the engine or the scenario could not be fetched or read. */
  kind: 'panic' | 'load';
  /** A download failed, so another attempt may succeed. */
  canRetry: boolean;
}

/** The error card that replaces a run after a fatal error, so that a broken state is never mistaken for Raft's behaviour. */
export class FatalView extends View<CoreStrings> {
  #report = '';

  constructor(host: ViewHost<CoreStrings>) {
    super(host);
    this.root.addEventListener('click', (event) => {
      const button = event.target instanceof Element ? event.target.closest<HTMLElement>('[data-do]') : null;
      if (button?.dataset.do === 'fresh') this.emit('reset');
      if (button?.dataset.do === 'copy') void this.#copy(button);
    });
  }

  update({ message, report, kind, canRetry }: FatalState): void {
    const { t, id } = this;
    this.#report = report;
    render(
      html`
        <div class="fatal-card ${kind} ${canRetry ? 'retry' : ''}" role="alert">
          <h2>${kind === 'panic' ? t.panicTitle : t.loadTitle}</h2>
          <p>${kind === 'panic' ? t.panicText : t.loadText}</p>
          <p class="quiet">${message}</p>
          ${
            report
              ? html`<label for="${id}-report">${t.reportLabel}</label>
                  <textarea id="${id}-report" readonly rows="7" .value=${report} spellcheck="false"></textarea>`
              : ''
          }
          <div class="buttons">
            <button type="button" class="primary" data-do="fresh" title=${message}>${kind === 'panic' ? t.freshInstance : t.tryAgain}</button>
            ${report ? html`<button type="button" data-do="copy">${t.copyReport}</button>` : ''}
          </div>
        </div>
      `,
      this.root,
    );
  }

  async #copy(button: HTMLElement): Promise<void> {
    try {
      await navigator.clipboard.writeText(this.#report);
      button.textContent = this.t.copied;
    } catch {
      // Without permission for the clipboard the user can still copy by hand.
      this.root.querySelector('textarea')?.select();
    }
  }
}
