import { html, type TemplateResult } from 'lit';
import type { Strings } from '../../i18n/index.js';
import type { Action, MessageView } from '../../model/index.js';

const DELAY_MS = 50;

/** The buttons for one message, in the list and in the inspector. */
export function messageActions(t: Strings, message: MessageView, act: (action: Action) => void): TemplateResult {
  const id = message.id;
  const button = (label: string, name: string, run: () => void) =>
    html`<button type="button" class="small" data-act=${name} aria-label="${label}: ${t.messageName(message)}" @click=${run}>${label}</button>`;
  return html`
    <span class="buttons">
      ${button(t.deliver, 'deliver', () => act({ type: 'deliver', message: id }))}
      ${button(t.drop, 'drop', () => act({ type: 'drop', message: id }))}
      ${button(t.duplicate, 'duplicate', () => act({ type: 'duplicate', message: id }))}
      ${button(t.delay(DELAY_MS), 'delay', () => act({ type: 'delay', message: id, ms: DELAY_MS }))}
      ${
        message.held
          ? button(t.release, 'release', () => act({ type: 'release', message: id }))
          : button(t.hold, 'hold', () => act({ type: 'hold', message: id }))
      }
    </span>
  `;
}
