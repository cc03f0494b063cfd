import { html, render } from 'lit';
import type { CoreStrings } from '../i18n/index.js';
import { View } from '../ui/view.js';
import { copyText } from '../util/clipboard.js';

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
  update({ message, report, kind, canRetry }: FatalState): void {
    const { t, id } = this;
    const copy = async ({ target }: Event) => {
      if (await copyText(report)) (target as HTMLElement).textContent = t.copied;
      // Without permission for the clipboard the user can still copy by hand.
      else this.root.querySelector('textarea')?.select();
    };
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
            <button type="button" class="primary" data-do="fresh" title=${message} @click=${() => this.emit('reset')}>${kind === 'panic' ? t.freshInstance : t.tryAgain}</button>
            ${report ? html`<button type="button" @click=${copy}>${t.copyReport}</button>` : ''}
          </div>
        </div>
      `,
      this.root,
    );
  }
}
