import { signal } from '@preact/signals-core';
import { html, nothing, type TemplateResult } from 'lit';
import { leaderOf } from '../../analysis/index.js';
import { Reach } from '../../analysis/reach/reach.js';
import { can, type Run } from '../../engine/run.js';
import type { Strings } from '../../i18n/index.js';
import type { Narration } from '../../narration/moves/narrate.js';
import { hasCaptions } from '../../scenario/presentation/caption.js';
import { isRightAfterMove } from '../../store/live/move-list.js';
import type { PanelContext } from '../../ui/panel.js';
import { dispatch } from '../../ui/view.js';
import { followUp } from './follow-up.js';

const teller = signal<typeof import('./tell-move.js') | undefined>(undefined);
let isRequested = false;

/**
 * Says what the user's last action led to. Before that it asks the scenario's question, or suggests an
 * experiment, and leads through it. If `yieldsToStep`, it says only what has been done in the current step. `tools`
 * are the controls for debugging, which stand beside the text.
 */
export function narrationLine(
  context: PanelContext<Strings>,
  run: Run,
  yieldsToStep: boolean,
  offer: TemplateResult | typeof nothing,
  tools: TemplateResult | typeof nothing,
): { line: TemplateResult; isEmpty: boolean } {
  const { store, t } = context;
  const { scenario, markers } = store.summary;
  const isGuided = can(run, 'cluster') && !hasCaptions(scenario);
  const said = narrationOf(context, yieldsToStep);
  // A run from a link has actions, but no undo stack.
  const isUntouched = () => !said && store.state.undo.isEmpty && !markers.some(({ event }) => event === 'acted');
  const suggests = isGuided && !yieldsToStep && isUntouched();
  const wasRefused = said?.isProblem && run.lastEvents({ kinds: ['refused'] })[0]?.step === run.frame().header.step;
  const isElecting = isGuided && (suggests || wasRefused) && !leaderOf(run.frame()) && new Reach(run).canElect();
  const advice = isElecting && (store.state.playing ? t.toolbar.electing : t.toolbar.playToElect);
  const next = said && isGuided ? advice || followUp(run, markers, t) : '';
  const question = said || store.playback?.caption ? null : scenario.question;
  // The space after the bold part belongs to the result, because Chromium hides a lone one from screen readers.
  const line = html`
    <p class="narration ${said?.isProblem ? 'alarming' : ''} ${suggests ? 'suggests' : ''}">
      ${said || suggests ? tools : nothing}<span role="status">${said ? html`<b>${said.move}</b>${` ${said.result} ${next}`}` : nothing}</span>
      ${suggests ? suggestion(context, advice || t.toolbar.suggestion) : said ? offer : nothing}
    </p>
    ${question ? html`<p class="opening">${t.words(question)}</p>` : nothing}`;
  return { line, isEmpty: !said && !suggests && !question };
}

/** `null` while the scenario shows a caption, which has priority. */
function narrationOf({ store, t }: PanelContext<Strings>, yieldsToStep: boolean): Narration | null {
  const { cluster } = store;
  if (!cluster || store.playback?.caption) return null;
  if (!isRequested) void loadTeller();
  const code = teller.value;
  const takenBack = !store.state.playing && code?.narrateTakenBack(cluster, store.state.undo.takenBack, t);
  if (takenBack) return takenBack;
  return code && (!yieldsToStep || isRightAfterMove(cluster)) ? code.tellMove(cluster, t) : null;
}

async function loadTeller(): Promise<void> {
  isRequested = true;
  // A failed download is ignored, because actions work without their narration.
  teller.value = await import('./tell-move.js').catch(() => undefined);
}

const suggestion = ({ root, t }: PanelContext<Strings>, text: string): TemplateResult =>
  html`<span class="suggestion" data-longest=${t.toolbar.suggestion}>${text}</span> <button type="button" class="plain" data-do="startTour" @click=${() => dispatch(root, 'tour', 0)}>${t.tour.again}</button>`;
