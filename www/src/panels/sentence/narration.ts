import { html, nothing, type TemplateResult } from 'lit';
import { can, type Run } from '../../engine/run.js';
import type { Strings } from '../../i18n/index.js';
import { hasCaptions, hasMoved, narrationOf } from '../../state/last-move.js';
import type { PanelContext } from '../../ui/panel.js';
import { dispatch } from '../../ui/view.js';
import { followUp } from './follow-up.js';

/** Says what the user's last action led to. Before that it asks the scenario's question, or the site suggests an experiment, and leads through it. */
export function narrationLine(context: PanelContext<Strings>, run: Run): TemplateResult {
  const { store, t } = context;
  const { scenario, markers } = store.summary;
  const said = narrationOf(store, t);
  const isUntouched = !hasMoved(run) && store.state.undo.notes().done.length === 0;
  const isGuided = can(run, 'cluster') && !hasCaptions(scenario) && isSiteSandbox(context);
  const next = said && isGuided ? followUp(run, markers, t) : '';
  const question = said || store.playback?.caption ? null : scenario.question;
  return html`
    <p class="narration ${said?.isProblem ? 'alarming' : ''}">
      <span role="status">${said ? html`<b>${said.move}</b> ${said.result} ${next}` : nothing}</span>
      ${isUntouched && isGuided ? suggestion(context) : nothing}
    </p>
    ${question ? html`<p class="opening">${t.words(question)}</p>` : nothing}`;
}

const suggestion = ({ root, t }: PanelContext<Strings>): TemplateResult =>
  html`${t.toolbar.suggestion} <button type="button" class="plain" data-do="startTour" @click=${() => dispatch(root, 'tour', 0)}>${t.tour.again}</button>`;

/** The site's Sandbox is the page that its own links lead to. */
function isSiteSandbox({ store }: PanelContext<Strings>): boolean {
  const { home } = store.state;
  const pageOf = ({ origin, pathname }: URL | Location) => origin + pathname.replace(/index\.html$/, '');
  return home !== null && pageOf(home) === pageOf(location);
}
