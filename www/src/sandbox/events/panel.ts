import { html, nothing, render } from 'lit';
import { repeat } from 'lit/directives/repeat.js';
import { isSpareIn } from '../../analysis/cluster/spares.js';
import type { EventView } from '../../analysis/index.js';
import { can } from '../../engine/run.js';
import { debugButton } from '../../ui/controls/debug-button.js';
import css from '../../ui/event-list.css?inline';
import { eventText } from '../../ui/event-row.js';
import type { RunMount } from '../../ui/panel.js';
import { adopt } from '../../ui/sheet.js';
import { dispatch } from '../../ui/view.js';
import actionsCss from './action-list.css?inline';
import { ActionList } from './action-list.js';
import { EventFeed, type EventFilter } from './event-feed.js';

/** The latest events, newest first. A click on one explains it. It can list the user's actions instead. */
export const mount: RunMount = (context) => {
  const { store, root, t, invalidate } = context;
  adopt(root, css);
  adopt(root, actionsCss);
  const feed = new EventFeed();
  const filter: EventFilter = { messages: false, details: false };
  const checkbox = (name: keyof EventFilter, label: string) => {
    const onChange = (event: Event) => {
      filter[name] = (event.target as HTMLInputElement).checked;
      invalidate();
    };
    return html`<label class="check"><input type="checkbox" name=${name} .checked=${filter[name]} @change=${onChange} /> ${label}</label>`;
  };
  const row = (event: EventView) => html`
    <li class="row event ${event.level}">
      <button type="button" class="plain" data-event=${event.id} @click=${() => dispatch(root, 'explain', event.id)}>${eventText(t, event)}</button>
      ${debugButton(t, () => dispatch(root, 'debug', { event: event.id }))}
    </li>`;
  const actions = new ActionList(context);
  const choice = (value: boolean, label: string) => {
    const onClick = () => store.set({ showsActions: value });
    return html`<button type="button" class="small" aria-pressed=${store.state.showsActions === value} @click=${onClick}>${label}</button>`;
  };
  const draw = (filters: unknown, list: unknown) => {
    const choices = html`<div class="segmented">${choice(false, t.allEvents)}${choice(true, t.yourActions)}</div>`;
    render(html`${store.cluster ? html`<div class="event-choices">${choices}${filters}</div>` : filters}${list}`, root);
  };
  return {
    dispose: () => actions.dispose(),
    update(run) {
      if (store.state.showsActions && can(run, 'cluster')) return draw(nothing, actions.draw(run));
      const latest = feed.latest(run, filter, store.state.playing);
      const frame = run.frame();
      // A spare is not in the ring, but its timers run.
      const events = latest.filter(
        ({ kind, server }) => kind === 'acted' || server === null || !isSpareIn(frame, server),
      );
      draw(
        html`<div class="event-filter">${checkbox('messages', t.showMessages)} ${checkbox('details', t.showDetails)}</div>`,
        html`
          ${events.length === 0 ? html`<p class="quiet">${t.noEvents}</p>` : nothing}
          <ol class="rows events" reversed aria-label=${t.eventsLabel}>${repeat(events, ({ id }) => id, row)}</ol>
        `,
      );
    },
  };
};
