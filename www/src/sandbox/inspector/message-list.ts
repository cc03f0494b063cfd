import { html, nothing, render, type TemplateResult } from 'lit';
import { repeat } from 'lit/directives/repeat.js';
import type { MessageView, Selection } from '../../analysis/index.js';
import { adopt } from '../../ui/sheet.js';
import { type PanelHost, PanelView } from '../../ui/view.js';
import { messageActions } from './message-actions.js';
import css from './message-list.css?inline';

/** Longer lists show their oldest messages. */
const MAX_ROWS = 60;

export interface MessageListState {
  messages: readonly MessageView[];
  selection: Selection | null;
}

/** All messages in flight, each with its actions. */
export class MessageListView extends PanelView {
  constructor(host: PanelHost) {
    super(host);
    adopt(this.root, css);
  }

  update({ messages, selection }: MessageListState): void {
    const { t } = this;
    render(
      html`
        ${messages.length === 0 ? html`<p class="quiet">${t.noMessages}</p>` : nothing}
        <ul class="rows long" aria-label=${t.messagesLabel}>
          ${repeat(
            messages.slice(0, MAX_ROWS),
            ({ id }) => id,
            (message) => this.#row(message, selection?.kind === 'message' && selection.id === message.id),
          )}
        </ul>
        ${messages.length > MAX_ROWS ? html`<p class="quiet">${t.more(messages.length - MAX_ROWS)}</p>` : nothing}
      `,
      this.root,
    );
  }

  #row(message: MessageView, selected: boolean): TemplateResult {
    const { t } = this;
    return html`
      <li class="row message-row ${selected ? 'chosen' : ''}" data-id=${message.id}>
        <button type="button" class="plain route" aria-pressed=${selected} @click=${() => this.emit('select', { kind: 'message', id: message.id })}>
          <span class="kind-dot ${message.kind}" aria-hidden="true"></span>
          <span class="summary">${t.messageLine(message)}</span>
          <span class="quiet when">${message.held || message.arrivesMs === null ? t.held : t.arrives(message.arrivesMs)}</span>
        </button>
        ${messageActions(this.t, message, (action) => this.emit('act', action))}
      </li>
    `;
  }
}
