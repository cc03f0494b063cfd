import { html, type TemplateResult } from 'lit';
import type { Action, MessageView } from '../../analysis/index.js';
import type { Strings } from '../../i18n/index.js';

const DELAY_MS = 50;

/** The buttons for one message, in the list and in the inspector. */
export function messageActions(t: Strings, message: MessageView, act: (action: Action) => void): TemplateResult {
  const words = t.cluster.menu;
  const id = message.id;
  const button = (label: string, name: string, run: () => void) =>
    html`<button type="button" class="small" data-act=${name} aria-label="${label}: ${t.messageName(message)}" @click=${run}>${label}</button>`;
  return html`
    <span class="buttons">
      ${button(words.deliver, 'deliver', () => act({ type: 'deliver', message: id }))}
      ${button(words.drop, 'drop', () => act({ type: 'drop', message: id }))}
      ${button(words.duplicate, 'duplicate', () => act({ type: 'duplicate', message: id }))}
      ${button(words.delay(DELAY_MS), 'delay', () => act({ type: 'delay', message: id, ms: DELAY_MS }))}
      ${
        message.held
          ? button(words.release, 'release', () => act({ type: 'release', message: id }))
          : button(words.hold, 'hold', () => act({ type: 'hold', message: id }))
      }
    </span>
  `;
}
