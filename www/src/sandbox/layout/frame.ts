import { html, nothing, type TemplateResult } from 'lit';
import { banner } from '../../figure/layout/figure-frame.js';
import type { Strings } from '../../i18n/index.js';
import type { FrameProps } from '../../shell/panel-layout.js';
import type { PanelName } from '../../shell/registry.js';
import type { Command } from '../../store/commands/commands.js';
import type { Offer } from '../../store/session/recent-runs.js';
import type { StorageProblem } from '../../store/session/storage-warning.js';
import { layoutOf, TABS, type Tab, type TabSet, tabsOf } from '../../store/tabs.js';
import { actionIcon } from '../../ui/action-icons.js';
import { backLabel } from '../../ui/back-label.js';
import { noticeContent } from '../../ui/notice.js';
import { isComposing } from '../../util/key-event.js';
import { minimumSize } from '../../views/ring/geometry/geometry.js';

interface Props extends FrameProps {
  t: Strings;
  hasCluster?: boolean;
  /** Whether there is a page around the element, which the wheel and a swipe should scroll. */
  isEmbedded?: boolean;
  isBaseline: boolean;
  /** The number of servers that the ring shows. */
  servers: number;
  isCaptioned?: boolean;
  /** Whether the user has acted on the current run. */
  hasActed?: boolean;
  offer?: Offer | null | undefined;
  /** Why the user's work is not being stored. */
  warning?: { problem: StorageProblem | 'otherDesign' | undefined; dismiss(): void } | undefined;
}

/** The markup of the application. */
export function frame(props: Props): TemplateResult {
  const { t, id, state, visible, lacks, hasCluster, isBaseline, dispatch } = props;
  const hasRun = props.run !== null;
  // A baseline design has no logs, so its client history takes their place.
  const below = isBaseline ? 'history' : 'logs';
  const layout = layoutOf(state.tab);
  const slot = (name: PanelName, className: string = name) =>
    html`<div class=${className} data-slot=${name} ?hidden=${!visible.has(name)}></div>`;
  const tabPanel = (tab: Tab) => html`
    <div class="panel ${tab} ${tab === 'history' && state.historyFile ? 'has-file' : ''}" role="tabpanel" id="${id}-panel-${tab}" aria-labelledby="${id}-tab-${tab}" tabindex="-1" ?hidden=${tab !== state.tab}>
      ${tab === 'events' ? slot('why') : nothing}
      <div data-slot=${tab}></div>
      ${tab === 'spacetime' ? html`<button type="button" class="small ghost to-lab" @click=${() => dispatch({ name: 'showPanel', detail: 'diagram' })}>${t.openInLab}</button>` : nothing}
    </div>`;
  // The page's menu of runs lies over the title. After a fatal error there is no title, so it stands above the error.
  const picker = html`<slot name="picker" @slotchange=${markPicker}></slot>`;
  const drawing = slot('drawing', 'drawing-slot');
  const advisesInSentence = hasCluster && layout === 'sandbox';
  const hasBanner = Boolean(props.warning?.problem || (!advisesInSentence && state.banner));
  const adviceClass = state.isSentenceInView ? 'announced-only' : 'over-title';
  const status = state.fatal ? 'broken' : hasRun ? '' : 'waiting';
  return html`
    <div class="playground full ${status} ${isBaseline ? 'baseline' : ''} ${hasCluster ? 'has-cluster' : ''} ${props.isEmbedded ? 'embedded' : ''}" data-layout=${layout} data-lacks=${lacks} part="playground" lang=${t.tag}>
      <div class="main ${mainClasses(props)}" .style=${ringSizeStyle(props.servers)}>
        <header class="top">
          <div class="run-title">${slot('title', 'headline')}${actionIcon('down')}${state.fatal ? nothing : picker}</div>
          ${cornerButtons(props)} ${slot('scenario', 'scenario scenario-tools')}
        </header>
        ${slot('toolbar', 'tools')}
        <div class="workspace">
          ${props.offer ? offerNotice(props.offer, t) : nothing}
          <div class="cluster-views">${slot('ring', 'ring-slot')} ${slot('sentence')}</div>
          ${isBaseline ? drawing : nothing}
          <div class="logs" ?hidden=${!visible.has(below)}><div class=${isBaseline ? 'history' : 'log-view'} data-slot=${below}></div></div>
          <div class="side" @pointerdown=${holdLogs}>
            ${slot('violations')} ${slot('status', 'summary')}
            <div class="tab-strip">${tabList(props)}</div>
            <div class="panels" data-focus=${state.focus?.kind ?? nothing}>${allTabs(props).map(tabPanel)} ${isBaseline ? nothing : drawing}</div>
            ${backNotice(props)}
          </div>
        </div>
        <div class="notices ${advisesInSentence && state.notice.isDebugAdvice ? adviceClass : ''} ${hasBanner ? 'above-banner' : ''}"><p class="notice ${state.notice.problem ? 'problem' : ''}" role="status">${noticeContent(state, t)}</p></div>
        <div class="dock">
          ${storageWarning(props)}
          ${advisesInSentence ? nothing : banner(state, t)}
          <div class="transport" part="toolbar" data-slot="transport"></div>
        </div>
        <section class="share-sheet floating" role="dialog" tabindex="-1" aria-labelledby="${id}-share" ?hidden=${!visible.has('share')}>
          <header>
            <h2 id="${id}-share">${t.panels.share}</h2>
            <button type="button" class="small" data-do="closeShare" @click=${() => dispatch({ name: 'sharing', detail: false })}>${t.closeSheet}</button>
          </header>
          <div class="share" data-slot="share"></div>
        </section>
        ${slot('uncopied', 'uncopied floating')}
      </div>
      ${state.fatal ? html`<div class="other-run">${picker}</div>` : nothing}
      <div class="fatal" data-slot="fatal" ?hidden=${!state.fatal}></div>
      ${isBaseline ? html`<slot class="poster" ?hidden=${hasRun}></slot>` : nothing}
      <div data-slot="help"></div>
      <div data-slot="tour"></div>
      <div class="visually-hidden" aria-live="polite" data-slot="live"></div>
    </div>
  `;
}

/** What the style sheets need to know about the panels. */
function mainClasses(props: Props): string {
  const { state, visible, isBaseline } = props;
  const sheet = !isBaseline && visible.has('toolbar') && (state.picked ? 'partition' : state.sheet);
  const classes = {
    'many-servers': props.servers > 5,
    'has-captions': props.isCaptioned,
    'has-sheet': sheet,
    'has-wide-sheet': sheet === 'logs',
    'has-request-sheet': sheet === 'request',
    'has-membership-sheet': sheet === 'membership',
    'has-dialog': visible.has('share') || visible.has('uncopied'),
    'has-violations': visible.has('violations'),
    'has-back-notice': props.offer || hasBackNotice(props),
    'has-offer': props.offer,
  };
  return Object.entries(classes)
    .flatMap(([name, applies]) => (applies ? name : []))
    .join(' ');
}

/**
 * A list with `data-seeks` leads to steps at which the logs may have more or fewer rows. The logs then keep their height until
 * the pointer leaves the tabs, so that the list stays under it.
 */
function holdLogs({ target, currentTarget }: Event): void {
  if (!(target as Element).closest('[data-seeks]')) return;
  const side = currentTarget as HTMLElement;
  const logs = side.previousElementSibling as HTMLElement;
  logs.style.blockSize = getComputedStyle(logs).blockSize;
  side.addEventListener('pointerleave', () => logs.style.removeProperty('block-size'), { once: true });
}

function markPicker({ target }: Event): void {
  const slot = target as HTMLSlotElement;
  slot.closest('.top')?.classList.toggle('has-picker', slot.assignedElements().length > 0);
}

/** CSS variables for sandbox.css: the number of servers, and the ring's minimum height at two widths. */
function ringSizeStyle(servers: number): string {
  const heights = [0, 520].map((width) => `--ring-slot-${width}: ${minimumSize(servers, width).height}px`);
  return [`--_servers: ${servers}`, ...heights].join(';');
}

const allTabs = ({ isBaseline }: Props): Tab[] => [...TABS.sandbox, ...(isBaseline ? [] : TABS.lab)];

function cornerButtons({ t, state, run, dispatch }: Props): TemplateResult {
  const on = (command: Command) => () => dispatch(command);
  const hasLab = tabsOf(run, 'lab').length > 0;
  const other = layoutOf(state.tab) === 'lab' ? 'sandbox' : 'lab';
  const layoutButton = (layout: TabSet) =>
    html`<button type="button" data-layout=${layout} aria-pressed=${layoutOf(state.tab) === layout} @click=${on({ name: 'showLayout', detail: layout })}>${t.layouts[layout]}</button>`;
  return html`
    <div class="group corner">
      <div class="segmented layout-switch" role="group" aria-label=${t.layoutsLabel} ?hidden=${!hasLab}>${layoutButton('sandbox')}${layoutButton('lab')}</div>
      <button type="button" class="ghost other-layout" title=${t.layoutHints[other]} ?hidden=${!hasLab} @click=${on({ name: 'showLayout', detail: other })}>${t.layouts[other]}</button>
      <button type="button" class="icon-button ghost" data-do="reset" title=${t.reset} aria-label=${t.reset} @click=${on({ name: 'reset', detail: undefined })}>${actionIcon('reset')}</button>
      <button type="button" class="open-share" data-do="share" aria-haspopup="dialog" aria-expanded=${state.sharing} @click=${on({ name: 'sharing', detail: !state.sharing })}>${t.panels.share}</button>
      <button type="button" class="icon-button ghost" data-do="help" title="${t.help} (?)" aria-label=${t.help} @click=${on({ name: 'help', detail: true })}>${actionIcon('help')}</button>
    </div>
  `;
}

/** The tabs of the current layout. The left and right arrow keys move between them. */
function tabList(props: Props): TemplateResult {
  const { t, id, state, dispatch } = props;
  const tabs = tabsOf(props.run, layoutOf(state.tab));
  const onKey = (event: KeyboardEvent) => {
    const move = { ArrowLeft: -1, ArrowRight: 1 }[event.key];
    if (!move || isComposing(event)) return;
    event.preventDefault();
    const list = event.currentTarget as HTMLElement;
    const tab = tabs.at((tabs.indexOf(state.tab) + move) % tabs.length) as Tab;
    dispatch({ name: 'showPanel', detail: tab });
    list.querySelector<HTMLElement>(`[data-panel="${tab}"]`)?.focus();
  };
  return html`
    <div class="tabs" role="tablist" aria-label=${t.panelsLabel} @keydown=${onKey}>
      ${allTabs(props).map(
        (
          tab,
        ) => html`<button type="button" role="tab" id="${id}-tab-${tab}" data-panel=${tab} aria-controls="${id}-panel-${tab}"
          aria-selected=${tab === state.tab} tabindex=${tab === state.tab ? 0 : -1} ?hidden=${!tabs.includes(tab)}
          @click=${() => dispatch({ name: 'showPanel', detail: tab })}>${t.panels[tab]}</button>`,
      )}
    </div>
  `;
}

/** Whether the notice that leads back to the previous run is shown. It can be closed, because the playback menu also leads back. */
function hasBackNotice({ state, hasActed }: Props): boolean {
  const kept = state.stack.at(-1);
  if (!kept) return false;
  // A user who acts on a new run has accepted it.
  return !(kept.isNoticeClosed || (kept.replacedBy === 'restart' && hasActed));
}

function offerNotice({ text, label, accept, dismiss }: Offer, t: Strings): TemplateResult {
  return html`<div class="offer"><p title=${text}>${text}</p>
    <button type="button" class="small" @click=${accept}>${label}</button>
    ${dismissButton(dismiss, t)}</div>`;
}

/** The warning that the user's work is not stored. For a run of Raft, it offers to save a file. */
function storageWarning({ t, warning, hasCluster, dispatch }: Props): TemplateResult | typeof nothing {
  if (!warning?.problem) return nothing;
  const save = () => dispatch({ name: 'share', detail: { do: 'recording' } });
  return html`<div class="mode-banner not-kept" role="alert"><span>${t.toolbar.notKept[warning.problem]}</span>
    ${hasCluster ? html`<button type="button" class="small" @click=${save}>${t.toolbar.saveFile}</button>` : nothing}
    ${dismissButton(() => warning.dismiss(), t)}</div>`;
}

function dismissButton(dismiss: () => void, t: Strings): TemplateResult {
  return html`<button type="button" class="small ghost" title=${t.toolbar.dismiss} aria-label=${t.toolbar.dismiss} @click=${dismiss}>${actionIcon('close')}</button>`;
}

/** The notice with a button that returns to the previous run. */
function backNotice(props: Props): TemplateResult {
  const { t, state, dispatch } = props;
  const replacedBy = hasBackNotice(props) && state.stack.at(-1)?.replacedBy;
  const button = html`<button type="button" class="small" data-do="come-back" @click=${() => dispatch({ name: 'back', detail: undefined })}>${backLabel(state.stack, t)}</button>`;
  const close = html`<button type="button" class="small ghost" title=${t.toolbar.dismissHint} aria-label=${t.toolbar.dismiss} @click=${() => dispatch({ name: 'closeBackNotice', detail: undefined })}>${actionIcon('close')}</button>`;
  return html`<div class="visit" ?hidden=${!replacedBy}>${replacedBy ? html`<p>${t.runStack[replacedBy]}</p>${button}${close}` : nothing}</div>`;
}
