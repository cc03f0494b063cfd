import { html, nothing, type TemplateResult } from 'lit';
import { PAPER_PROPERTIES } from '../analysis/cluster/invariants.js';
import type { EventView } from '../analysis/index.js';
import type { PanelStrings } from '../i18n/index.js';

/** The time, sentence and section reference of an event, as the content of a row styled by `event-list.css`. */
export function eventText(t: PanelStrings, event: EventView): TemplateResult {
  const text = violationText(t, event) ?? t.happened(event);
  const { server, section } = event;
  return html`
    <span class="when">${t.ms(event.timeMs)}</span>
    ${server === null || event.kind === 'violated' || text.includes(t.serverName(server)) ? nothing : html`<span class="at">${t.serverName(server)}</span>`}
    <span class="what">${text}</span>
    ${section ? html`<span class="section">${t.section(section)}</span>` : nothing}
  `;
}

/** A violation in plain words. Its invariant number and facts are on the violation card. */
function violationText(t: PanelStrings, event: EventView): string | undefined {
  if (event.kind !== 'violated' || event.data.invariant === null) return undefined;
  const { invariant, name } = event.data;
  const summary = t.violations.summaries[invariant];
  return summary && PAPER_PROPERTIES.includes(invariant)
    ? t.violations.property(t.invariantName(invariant, name), summary)
    : summary;
}
