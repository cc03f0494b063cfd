import { html, nothing, render, type TemplateResult } from 'lit';
import { repeat } from 'lit/directives/repeat.js';
import type { EventView } from '../../model/index.js';
import { debugButton } from '../../ui/debug-button.js';
import css from '../../ui/event-list.css?inline';
import { Portions } from '../../ui/portions.js';
import { adopt } from '../../ui/sheet.js';
import { type PanelHost, PanelView } from '../../ui/view.js';

/** Rows drawn at once; the run keeps all of them. */
const MAX_ROWS = 80;
/** Drawn at a time: more than are in view. The others follow. */
const NEXT_ROWS = 14;

export interface EventListState {
  /** The latest events, oldest first. */
  events: readonly EventView[];
  playing: boolean;
}

/** What happened and why, newest first; a click on an event asks why. */
export class EventListView extends PanelView {
  #details = false;
  readonly #portions = new Portions(NEXT_ROWS, () => this.update(this.#state));
  #state: EventListState = { events: [], playing: false };

  constructor(host: PanelHost) {
    super(host);
    adopt(this.root, css);
    this.root.addEventListener('change', (event) => {
      if (!(event.target instanceof HTMLInputElement) || event.target.name !== 'details') return;
      this.#details = event.target.checked;
      this.update(this.#state);
    });
  }

  update(state: EventListState): void {
    this.#state = state;
    const { t } = this;
    const shown = state.events
      .filter(({ level }) => this.#details || level !== 'detail')
      .slice(-MAX_ROWS)
      .reverse();
    render(
      html`
        <label class="check"><input type="checkbox" name="details" .checked=${this.#details} /> ${t.showDetails}</label>
        ${shown.length === 0 ? html`<p class="quiet">${t.noEvents}</p>` : nothing}
        <ol class="rows long events" reversed aria-label=${t.eventsLabel}>
          ${repeat(
            this.#portions.take(shown, ({ id }) => id, state.playing),
            ({ id }) => id,
            (event) =>
              html`<li class="row event ${event.level}">${this.#event(event, () => this.emit('explain', event.id))}${debugButton(t, () => this.emit('debug', event.id))}</li>`,
          )}
        </ol>
      `,
      this.root,
    );
  }

  #event(event: EventView, onClick: () => void): TemplateResult {
    const said = this.t.happened(event);
    return html`
      <button type="button" class="plain" data-event=${event.id} @click=${onClick}>
        <span class="when">${this.t.ms(event.timeMs)}</span>
        ${event.server === null || said.startsWith(`S${event.server} `) ? nothing : html`<span class="at">S${event.server}</span>`}
        <span class="what">${said}</span>
        ${event.section ? html`<span class="section">${this.t.section(event.section)}</span>` : nothing}
      </button>
    `;
  }
}
