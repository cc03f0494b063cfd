import { html, nothing, type TemplateResult } from 'lit';
import type { PanelStrings } from '../i18n/index.js';
import type { EventView } from '../model/index.js';

/** The time, sentence and section reference of an event, as the content of a row styled by `event-list.css`. */
export function eventText(t: PanelStrings, event: EventView): TemplateResult {
  const text = t.happened(event);
  const { server, section } = event;
  return html`
    <span class="when">${t.ms(event.timeMs)}</span>
    ${server === null || text.includes(`S${server}`) ? nothing : html`<span class="at">S${server}</span>`}
    <span class="what">${text}</span>
    ${section ? html`<span class="section">${t.section(section)}</span>` : nothing}
  `;
}
