import { html, nothing, render, type TemplateResult } from 'lit';
import { repeat } from 'lit/directives/repeat.js';
import type { MessageView, Selection } from '../../model/index.js';
import { Portions } from '../../ui/portions.js';
import { adopt } from '../../ui/sheet.js';
import { type PanelHost, PanelView } from '../../ui/view.js';
import { messageActions } from './actions.js';
import css from './message-list.css?inline';

/** Longer lists show their oldest messages. */
const MAX_ROWS = 60;
/** Drawn at a time: more than are in view. The others follow. */
const NEXT_ROWS = 8;

export interface MessageListState {
  messages: readonly MessageView[];
  selection: Selection | null;
  playing: boolean;
}

/** All messages in flight, each under the user's hand. */
export class MessageListView extends PanelView {
  readonly #portions = new Portions(NEXT_ROWS, () => this.update(this.#state));
  #state: MessageListState = { messages: [], selection: null, playing: false };

  constructor(host: PanelHost) {
    super(host);
    adopt(this.root, css);
  }

  update(state: MessageListState): void {
    this.#state = state;
    const { messages, selection, playing } = state;
    const { t } = this;
    render(
      html`
        ${messages.length === 0 ? html`<p class="quiet">${t.noMessages}</p>` : nothing}
        <ul class="rows long" aria-label=${t.messagesLabel}>
          ${repeat(
            this.#portions.take(messages.slice(0, MAX_ROWS), ({ id }) => id, playing),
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
          <b>S${message.from} → S${message.to}</b>
          <span class="summary">${t.messageLine(message)}</span>
          <span class="quiet when">${message.held || message.arrivesMs === null ? t.held : t.arrives(message.arrivesMs)}</span>
        </button>
        ${messageActions(this.t, message, (action) => this.emit('act', action))}
      </li>
    `;
  }
}
