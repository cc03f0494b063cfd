import { html, nothing, type TemplateResult } from 'lit';
import type { PanelStrings } from '../i18n/index.js';
import type { BaselineCommand } from '../model/baseline.js';
import type { BaselineProps } from '../panels/baseline/props.js';
import { counters, eventList, inspector, summary } from '../panels/baseline/side.js';
import { toolbar } from '../panels/baseline/toolbar.js';
import { errorText } from '../state/failure.js';
import { icon } from '../ui/icons.js';
import { storyTrack } from '../ui/story-track.js';
import type { BaselineStore, OpenRun } from './baseline-store.js';
import { tabList } from './frame.js';

const TABS = ['inspect', 'events'] as const;

interface FrameContext {
  /** Prefix that keeps ids unique. */
  id: string;
  t: PanelStrings;
  /** Commands are dispatched from here. */
  root: Element;
  store: BaselineStore;
  open: OpenRun;
}

/** The Sandbox's layout. Each `data-slot` is the root of a view. */
export function sandboxFrame(context: FrameContext, props: BaselineProps): TemplateResult {
  const { id, t, store, open } = context;
  const { words, dispatch } = props;
  const { variants, variant } = open.source;
  const tab = store.tab.value;
  const titles = variants.map(({ label }) => (label ? t.words(label) : words.original));
  const tabPanel = (name: (typeof TABS)[number], content: () => TemplateResult) => html`
    <div class="panel" role="tabpanel" id="${id}-panel-${name}" aria-labelledby="${id}-tab-${name}" tabindex="-1" ?hidden=${name !== tab}>${name === tab ? content() : nothing}</div>`;
  return html`
    <div class="playground full baseline" data-layout="sandbox" part="playground" lang=${t.tag}>
      <div class="main">
        <header class="top">
          <div class="scenario" data-slot="scenario"></div>
          <div class="group corner">
            <span class="modified">${words.notRaft}</span>
            <button type="button" class="icon-button" data-do="reset" title=${t.reset} aria-label=${t.reset} @click=${() => dispatch({ name: 'reset', detail: undefined })}>${icon('reset')}</button>
          </div>
        </header>
        <div class="tools">${toolbar(props, open.settings.traffic === true)}</div>
        <div class="stage" data-slot="stage"></div>
        <div class="logs"><div class="history" data-slot="history"></div></div>
        <div class="dock">
          ${notice(context, words.forked)}
          <div class="transport" part="toolbar" data-slot="transport"></div>
        </div>
        <div class="side">
          ${summary(props, titles, variants.indexOf(variant))}
          <div class="panels">
            ${tabList({ t, id, state: { tab }, dispatch: (command) => dispatch(command as BaselineCommand) }, TABS)}
            ${tabPanel('inspect', () => inspector(props))}
            ${tabPanel('events', () => eventList(props, open.run.events))}
          </div>
        </div>
      </div>
    </div>
  `;
}

/** The figure of a lesson page: the stage, the client history, and the lesson's timeline. */
export function lessonFrame(context: FrameContext, props: BaselineProps): TemplateResult {
  const { t, root, store, open } = context;
  const { words, view, design, dispatch } = props;
  const { playing } = open.player;
  const label = playing ? t.pause : t.play;
  const header = { step: view.step, timeMs: view.timeMs, endTimeMs: view.endMs };
  const sizes =
    design.type === 'quorum' && `N=${design.n ?? view.servers.length} R=${design.r ?? 1} W=${design.w ?? 1}`;
  return html`
    <div class="playground figure lesson baseline" data-layout="figure" part="playground" lang=${t.tag}>
      <div class="main">
        <div class="run">
          <div class="run-status"><span class="modified">${sizes || words.notRaft}</span>${counters(props)}</div>
          <div class="views">
            <div class="pair">
              <div class="view" data-view="ring"><div class="stage" data-slot="stage"></div></div>
              <div class="view history" data-view="history"><div data-slot="history"></div></div>
            </div>
          </div>
        </div>
        <div class="dock">
          ${notice(context, '')}
          <div class="figure-controls" part="toolbar" role="group" aria-label=${t.transportLabel}>
            <button type="button" class="icon-button primary" data-do="play" title=${label} aria-label=${label} @click=${() => dispatch({ name: 'togglePlay', detail: undefined })}>${icon(playing ? 'pause' : 'play')}</button>
            ${storyTrack({ t, root, story: store.story, header, markers: [] })}
          </div>
        </div>
      </div>
    </div>
  `;
}

function notice({ t, store }: FrameContext, forked: string): TemplateResult {
  const { value } = store.notice;
  const isProblem = value !== null && value !== 'forked';
  return html`<p class="notice ${isProblem ? 'problem' : ''}" role="status">${isProblem ? errorText(value.error, t) : value ? forked : ''}</p>`;
}
