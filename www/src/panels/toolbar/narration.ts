import { html, nothing, type TemplateResult } from 'lit';
import type { Cluster } from '../../engine.js';
import type { Strings } from '../../i18n/index.js';
import { hasCaptions, hasMoved, narrationOf } from '../../state/last-move.js';
import type { PanelContext } from '../../ui/panel.js';
import { dispatch } from '../../ui/view.js';
import { followUp } from './follow-up.js';

/** Says what the user's last action led to. The site first suggests an experiment, and leads through it. */
export function narrationLine(context: PanelContext<Strings>, cluster: Cluster): TemplateResult | typeof nothing {
  const { store, t } = context;
  if (hasCaptions(store.summary.scenario)) return nothing;
  const said = narrationOf(store, t);
  const isUntouched = !hasMoved(cluster) && store.state.undo.notes().done.length === 0;
  const isGuided = isSiteSandbox(context);
  const next = said && isGuided ? followUp(cluster, store.summary.markers, t) : '';
  return html`<p class="narration ${said?.isProblem ? 'alarming' : ''}">
    <span role="status">${said ? html`<b>${said.move}</b> ${said.result} ${next}` : nothing}</span>
    ${isUntouched && isGuided ? suggestion(context) : nothing}
  </p>`;
}

const suggestion = ({ root, t }: PanelContext<Strings>): TemplateResult =>
  html`${t.toolbar.suggestion} <button type="button" data-do="startTour" @click=${() => dispatch(root, 'tour', 0)}>${t.tour.again}</button>`;

/** The site's Sandbox is the page that its own links lead to. */
function isSiteSandbox({ store }: PanelContext<Strings>): boolean {
  const { home } = store.state;
  const pageOf = ({ origin, pathname }: URL | Location) => origin + pathname.replace(/index\.html$/, '');
  return home !== null && pageOf(home) === pageOf(location);
}
