import { html, type TemplateResult } from 'lit';
import type { CoreStrings } from '../i18n/index.js';
import type { UiState } from '../store/ui-state.js';

/** What the line above the timeline holds. */
export function noticeContent({ notice: { text, retry } }: UiState, t: CoreStrings): TemplateResult | string {
  return retry ? html`${text} <button type="button" class="small" @click=${retry}>${t.tryAgain}</button>` : text;
}
