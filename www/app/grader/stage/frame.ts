// The markup of the pane. Each `data-slot` is the root of the panel of that name.

import { html, nothing, type TemplateResult } from 'lit';
import { scriptedTest } from '../../../../course/grader/tests.js';
import { languageIn, type Strings } from '../../../src/i18n/index.js';
import type { FrameProps } from '../../../src/shell/panel-layout.js';
import type { PanelName } from '../../../src/shell/registry.js';
import type { UiState } from '../../../src/store/ui-state.js';
import { actionIcon } from '../../../src/ui/action-icons.js';
import { noticeContent } from '../../../src/ui/notice.js';
import { isComposing } from '../../../src/util/key-event.js';
import type { Shown, StageSession, View } from './session.js';
import { WORDS } from './strings.js';

type Props = FrameProps & { t: Strings };

const VIEWS: View[] = ['logs', 'events', 'diagram', 'inspect', 'console'];
const SIZES = [3, 5];

/** The console takes the slot of a figure's caption, and the line about the shown call that of its status. */
const panelOf = (view: View): PanelName => (view === 'console' ? 'caption' : view);

export function visiblePanels(session: StageSession, { asksWhy }: UiState): PanelName[] {
  const view = session.view.value;
  const panels: PanelName[] = ['status', 'transport', panelOf(view)];
  // The diagram needs the ring's room.
  if (view !== 'diagram') panels.push('ring');
  if (view === 'events' && asksWhy) panels.push('why');
  return panels;
}

export function frame(props: Props, session: StageSession): TemplateResult {
  const { t, id, state, visible, run, lacks } = props;
  const words = WORDS[languageIn(t.tag)];
  const shown = session.shown.value;
  const status = session.status.value;
  const current = session.view.value;
  const panel = (view: View) => html`
    <div class="panel ${view}" role="tabpanel" id="${id}-panel-${view}" aria-labelledby="${id}-tab-${view}" tabindex="0" ?hidden=${view !== current}>
      ${view === 'events' ? html`<div class="why" data-slot="why" ?hidden=${!visible.has('why')}></div>` : nothing}
      <div class=${view === 'logs' ? 'log-view' : nothing} data-slot=${panelOf(view)}></div>
    </div>`;
  const isBusy = status === 'recording' || status === 'debugging';
  return html`
    <div class="playground own ${state.fatal ? 'broken' : run ? '' : 'waiting'}" data-view=${visible.has('why') ? 'why' : current}
      data-lacks=${lacks} data-hash=${shown?.hash ?? nothing} lang=${t.tag}>
      <div class="main">
        <div class="own-tools" role="group" aria-label=${words.actions}>${shown ? tools(props, session, shown) : nothing}</div>
        <div class="ring-slot" data-slot="ring" ?hidden=${!visible.has('ring')}></div>
        <div class="panels">${tabs(props, session)}${VIEWS.map(panel)}</div>
        <div class="dock">
          <p class="notice ${state.notice.problem ? 'problem' : ''}" role="status">${noticeContent(state, t)}</p>
          <div class="call" data-slot="status"></div>
          <div class="transport" data-slot="transport"></div>
        </div>
      </div>
      <div class="request" data-status=${status ?? nothing}>
        <p role="status">${status ? words[status] : nothing}</p>
        <button type="button" class="small" data-do="stop" ?hidden=${!status}
          @click=${() => (isBusy ? session.stop() : session.dismiss())}>${isBusy ? words.stop : t.closeSheet}</button>
      </div>
      <div class="fatal" data-slot="fatal" ?hidden=${!state.fatal}></div>
      <div class="visually-hidden" aria-live="polite" data-slot="live"></div>
    </div>
  `;
}

function tools({ t, dispatch }: Props, session: StageSession, shown: Shown): TemplateResult {
  const words = WORDS[languageIn(t.tag)];
  const { source, trial, failure, isByHand } = shown;
  if (!isByHand)
    return html`
      <span class="badge ${failure && !trial.note ? 'failed' : ''}">${failure ? (trial.note ? words.noteRun : words.failedTest) : words.testRun}</span>
      <span class="quiet">${scriptedTest(trial.test) ? words.scripted : nothing}</span>
    `;
  const resize = ({ target }: Event) =>
    session.run(source, trial.stage, Number((target as HTMLSelectElement).value)).catch((e) => session.report(e));
  return html`
    <span class="badge">${words.yourRun}</span>
    <span class="quiet">${words.actHint}</span>
    <button type="button" class="small" data-do="write" title=${words.writeHint} ?hidden=${trial.stage < 2}
      @click=${() => dispatch({ name: 'write', detail: undefined })}>${words.write}</button>
    <button type="button" class="small" data-do="undo" title=${t.undo} aria-label=${t.undo} ?disabled=${!session.canUndo}
      @click=${() => session.undo()}>${actionIcon('undo')}</button>
    <select data-do="servers" aria-label=${words.serversLabel} @change=${resize}>
      ${SIZES.map((size) => html`<option value=${size} .selected=${size === trial.servers}>${words.servers(size)}</option>`)}
    </select>
  `;
}

/** Left and right move between the tabs. */
function tabs({ t, id }: Props, { view: current, shown }: StageSession): TemplateResult {
  const show = (view: View) => {
    current.value = view;
  };
  const onKey = (event: KeyboardEvent) => {
    const move = { ArrowLeft: -1, ArrowRight: 1 }[event.key];
    if (!move || isComposing(event)) return;
    event.preventDefault();
    show(VIEWS.at((VIEWS.indexOf(current.value) + move) % VIEWS.length) as View);
    (event.currentTarget as HTMLElement).querySelector<HTMLElement>(`[data-panel="${current.value}"]`)?.focus();
  };
  const tab = (view: View) => html`
    <button type="button" role="tab" id="${id}-tab-${view}" data-panel=${view} aria-controls="${id}-panel-${view}"
      class=${view === 'console' && shown.value?.logs.length ? 'has-output' : nothing}
      aria-selected=${view === current.value} tabindex=${view === current.value ? 0 : -1}
      @click=${() => show(view)}>${WORDS[languageIn(t.tag)].views[view]}</button>`;
  return html`<div class="tabs" role="tablist" aria-label=${t.panelsLabel} @keydown=${onKey}>${VIEWS.map(tab)}</div>`;
}
