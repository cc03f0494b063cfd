import { html, type TemplateResult } from 'lit';
import type { PanelStrings } from '../../i18n/index.js';

/** The "Debug this" action beside an event. Its icon is the "step into" arrow of debuggers. */
export function debugButton(t: PanelStrings, onClick: () => void): TemplateResult {
  return html`<button type="button" class="small ghost debug" data-do="debug" title=${t.debugThis} aria-label=${t.debugThis} @click=${onClick}>
    <svg width="16" height="16" viewBox="0 0 16 16" aria-hidden="true">
      <path d="M8 1v8M4.5 5.5 8 9l3.5-3.5" fill="none" stroke="currentColor" stroke-width="1.6" />
      <circle cx="8" cy="13" r="2" fill="currentColor" />
    </svg>
  </button>`;
}
