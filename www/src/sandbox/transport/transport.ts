import { html, nothing, render, svg, type TemplateResult } from 'lit';
import { markNear, markPlaces } from '../../analysis/events/mark-places.js';
import { type TermSpan, type TermStart, termSpans, termStarts } from '../../analysis/events/terms.js';
import type { MarkKind } from '../../analysis/events/timeline-marks.js';
import { type Marker, payloadOf, termTint } from '../../analysis/index.js';
import { foldMoves } from '../../analysis/move-notes.js';
import { isUserAction } from '../../analysis/sandbox.js';
import type { ListedBranch } from '../../store/runs/branches.js';
import { actionIcon } from '../../ui/action-icons.js';
import { togglePopup } from '../../ui/controls/popup.js';
import { ignoreScrollingTouch } from '../../ui/controls/slider-touch.js';
import { speedControl, speedSlider } from '../../ui/controls/speed-control.js';
import { icon } from '../../ui/icons.js';
import { View } from '../../ui/view.js';
import { shorten } from '../../util/shorten.js';

export interface TransportState {
  playing: boolean;
  speed: number;
  isSkippingIdle: boolean;
  /** The run is paused, so the user's last request cannot be answered. */
  isRequestWaiting: boolean;
  timeMs: number;
  endTimeMs: number;
  step: number;
  headStep: number;
  markers: readonly Marker[];
  /** For a `Cluster`, where the bands begin. Otherwise the markers tell that. */
  memberTerms: readonly TermStart[] | undefined;
  /** When entries were committed: as many times as can be told apart on the track. */
  commitsMs: readonly number[];
  branches: readonly ListedBranch[];
  /** A `Cluster`: with Undo, Redo, branches, Next change, and a mark for each action. */
  hasBranches: boolean;
  hasChangeKeys: boolean;
  /** The label of the menu item that returns to a kept run. */
  wayBack: string | null;
}

/** The painted track is drawn in these units, whatever its size on the screen. */
const TRACK = 1_000;
/** How near to a mark the pointer must be to mean it, as a part of the track. */
const NEAR = 0.006;
/** The name of an action is shortened to this many characters. */
const MAX_HINT = 70;
/** While a run grows, its marks move together. Once it has grown by this factor, the marks to draw are selected again. */
const GROWTH = 1.2;
/** From where to where each kind of mark reaches, and its form. */
const MARKS: readonly [MarkKind, (x: number) => string][] = [
  ['move', (x) => `M${x} 2h.01`],
  ['fault', (x) => `M${x} 0v4`],
  ['election', (x) => `M${x} 2h.01`],
  ['leader', (x) => `M${x} 2h.01`],
  ['violation', (x) => `M${x} 0v30`],
];

/** Play, step, speed, and the scrubber, on which terms are painted and elections, commits, faults and violations marked. */
export class TransportView extends View {
  #state: TransportState | null = null;
  /** Which part of the track the pointer is at. */
  #pointed: number | null = null;
  /** What was found out about the markers, of which there is one for each action. */
  #marked: Marked | null = null;
  /** The slider's value. Each change reaches screen readers, so during playback a drawn handle moves in its place. */
  #spoken: { timeMs: number; end: number } | undefined;

  update(state: TransportState): void {
    this.#state = state;
    const { t } = this;
    const { playing, step, headStep, hasBranches } = state;
    const playLabel = playing ? t.pause : t.play;
    const clock = html`<span class="clock-face"><b>${t.ms(state.timeMs)}</b> <span class="quiet">${t.stepOf(step, headStep)}</span></span>`;
    render(
      html`
        <div role="status">${state.isRequestWaiting ? html`<span class="paused-hint">${t.toolbar.paused}</span>` : nothing}</div>
        <div class="bar">
          <div class="group" role="group" aria-label=${t.transportLabel}>
            <button type="button" class="icon-button ghost" data-do="back" title=${t.stepBack} aria-label=${t.stepBack} ?disabled=${step === 0} @click=${() => this.emit('stepOnce', -1)}>${icon('back')}</button>
            <button type="button" class="icon-button primary" data-do="play" title=${playLabel} aria-label=${playLabel} @click=${() => this.emit('togglePlay')}>${icon(playing ? 'pause' : 'play')}</button>
            <button type="button" class="icon-button ghost" data-do="step" title=${t.stepForward} aria-label=${t.stepForward} @click=${() => this.emit('stepOnce', 1)}>${icon('forward')}</button>
            ${hasBranches ? this.#previousChange(step) : nothing}
            ${hasBranches ? html`<button type="button" class="ghost next-change" data-do="nextChange" title="${t.toolbar.nextChangeHint}${state.hasChangeKeys ? ' (J)' : ''}" aria-label=${t.toolbar.nextChange} aria-keyshortcuts=${state.hasChangeKeys ? 'J' : nothing} @click=${() => this.emit('stepToChange', 1)}>${actionIcon('nextChange')}<span>${t.toolbar.nextChange}</span></button>` : nothing}
          </div>
          ${this.#scrubber(state)}
          <output class="clock" aria-hidden=${playing || nothing}>${clock}</output>
          ${speedControl(state, t, (speed) => this.emit('speed', speed))}
          ${state.hasBranches ? html`<button type="button" class="icon-button ghost" data-do="undo-action" title=${t.undo} aria-label=${t.undo} @click=${() => this.emit('undo')}>${actionIcon('undo')}</button>` : nothing}
          <div class="transport-menu">
            ${this.#menuButton(state)}
            <div class="popup">
              <p class="menu-clock" aria-hidden="true">${t.ms(state.timeMs)} · ${t.stepOf(step, headStep)}</p>
              ${hasBranches ? this.#furtherItems(state) : nothing}
              <button type="button" class="ghost" data-do="start" ?disabled=${step === 0} @click=${() => this.emit('seekStep', 0)}>${icon('start')}${t.toStart}</button>
              <button type="button" class="ghost" data-do="end" ?disabled=${step === headStep} @click=${() => this.emit('end')}>${icon('end')}${t.toEnd}</button>
              ${state.hasBranches ? this.#branches(state.branches) : nothing}
              ${state.wayBack ? html`<button type="button" class="ghost" @click=${() => this.emit('back')}>${actionIcon('undo')}${state.wayBack}</button>` : nothing}
            </div>
          </div>
        </div>
      `,
      this.root,
    );
  }

  /** Once there are several branches, it shows the number of the current one. Its width does not change. */
  #menuButton({ branches }: TransportState): TemplateResult {
    const { t } = this;
    const branch = branches.length > 1 ? branches.find(({ current }) => current) : undefined;
    const label = branch ? `${t.transportMenu}: ${branch.name}` : t.transportMenu;
    const face = branch ? html`${actionIcon('fork')}${branch.number || nothing}` : actionIcon('more');
    return html`<button type="button" class="icon-button ${branch ? 'on-branch' : 'ghost'}" data-do="transportMenu" title=${label} aria-label=${label} aria-expanded="false" @click=${togglePopup}>${face}</button>`;
  }

  #furtherItems({ speed, step }: TransportState): TemplateResult {
    const { t } = this;
    return html`
      <div class="menu-speed">${speedSlider(speed, t, (chosen) => this.emit('speed', chosen))}</div>
      ${this.#previousChange(step)}
    `;
  }

  /** It is drawn in the bar and in the menu. The style sheet shows one of the two. */
  #previousChange(step: number): TemplateResult {
    const label = this.t.toolbar.previousChange;
    const key = this.#state?.hasChangeKeys ? 'Shift+J' : undefined;
    return html`<button type="button" class="ghost previous-change" data-do="previousChange" title=${key ? `${label} (${key})` : label} aria-keyshortcuts=${key ?? nothing} ?disabled=${step === 0} @click=${() => this.emit('stepToChange', -1)}>${actionIcon('previousChange')}${label}</button>`;
  }

  #scrubber(state: TransportState): TemplateResult {
    const { playing, timeMs, endTimeMs, markers, hasBranches, memberTerms, commitsMs } = state;
    const { t } = this;
    const end = Math.max(endTimeMs, timeMs, 1);
    const isSilent = playing && !this.focused?.matches('.seek');
    if (!this.#spoken || !isSilent) this.#spoken = { timeMs, end };
    const spoken = this.#spoken;
    const x = (time: number) => (Math.min(time, end) / end) * TRACK;
    const { places, starts, actions, end: endThen } = this.#marksOf(markers, end);
    // A transform would do the same, but a browser then composites the whole page again.
    const moved = (place: number) => Math.round((2 * place * endThen) / end) / 2;
    const spans = termSpans(memberTerms ?? starts, end);
    return html`
      <div class="scrubber">
        <svg class="track" viewBox="0 0 ${TRACK} 30" preserveAspectRatio="none" aria-hidden="true">
          ${spans.map(
            ({ term, fromMs, toMs }) =>
              svg`<rect class="span ${termTint(term)}" x=${x(fromMs)} y="7" rx="5" width=${Math.max(0, x(toMs) - x(fromMs))} height="20"></rect>`,
          )}
          <rect class="unplayed" x=${x(timeMs)} y="7" width=${TRACK - x(timeMs)} height="20"></rect>
          ${commitsMs.length > 0 ? svg`<path class="mark commit" d=${commitsMs.map((ms) => `M${Math.round(2 * x(ms)) / 2} 29v2`).join('')}></path>` : nothing}
          ${hasBranches ? svg`<path class="action-marks" d=${[...new Set(actions.map((one) => `M${Math.round(x(one.timeMs))} 0v4`))].join('')}></path>` : nothing}
          ${MARKS.map(([kind, draw]) => (places[kind].length > 0 ? svg`<path class="mark ${kind}" d=${places[kind].map((place) => draw(moved(place))).join('')}></path>` : nothing))}
          ${isSilent ? svg`<path class="playhead" d="M${x(timeMs)} 3v28"></path>` : nothing}
        </svg>
        <input type="range" class="seek ${isSilent ? 'silent' : ''}" min="0" max=${spoken.end} step="any" .value=${String(spoken.timeMs)} aria-label=${t.scrubber}
          aria-valuetext=${t.ms(spoken.timeMs)} @input=${(event: Event) => this.emit('seekTime', value(event))}
          @focus=${() => this.#catchUp()} @pointerdown=${(event: PointerEvent) => this.#grab(event)}
          @pointermove=${(event: PointerEvent) => this.#point(event)} @pointerleave=${() => this.#point(null)} />
        ${this.#termLabels(spans, end)}
        ${this.#hint(markers, end)}
      </div>
    `;
  }

  /** Numbers of the terms, as text beside their tint; in SVG so that no inline style is needed. */
  #termLabels(spans: readonly TermSpan[], end: number): TemplateResult {
    const long = spans.filter(({ fromMs, toMs }) => toMs - fromMs > end * 0.05);
    return html`
      <svg class="term-labels" aria-hidden="true">
        ${long.map(({ term, fromMs, toMs }) => svg`<text class=${toMs - fromMs < end * 0.14 ? 'short' : ''} x="${(fromMs / end) * 100}%" dx="8" y="21">${this.t.termShort(term)}</text>`)}
      </svg>
    `;
  }

  /** What is marked where the pointer is. */
  #hint(markers: readonly Marker[], end: number): TemplateResult | typeof nothing {
    const mark =
      this.#pointed === null
        ? null
        : markNear(this.#state?.memberTerms ? markers.map(withOwnTerm) : markers, this.#pointed * end, NEAR * end);
    const gap = ({ timeMs }: { timeMs: number }) => Math.abs(timeMs / end - (this.#pointed ?? -1));
    const actions = (this.#state?.hasBranches && this.#marked?.actions) || [];
    const [action] = actions.filter((one) => gap(one) <= (mark ? gap(mark) : NEAR)).sort((a, b) => gap(a) - gap(b));
    const near = mark?.kind === 'violation' ? mark : (action ?? mark);
    if (!near) return nothing;
    const name = 'event' in near ? shorten(this.t.happened(payloadOf(near)), MAX_HINT) : this.t.markName(near);
    const at = near.timeMs / end;
    const anchor = at < 0.25 ? 'start' : at > 0.75 ? 'end' : 'middle';
    return html`
      <svg class="mark-hint" aria-hidden="true">
        <text x="${at * 100}%" y="-4" text-anchor=${anchor}>${name} · ${this.t.ms(near.timeMs)}</text>
      </svg>
    `;
  }

  /** Gives the slider its current value and range before the user moves it. */
  #catchUp(): void {
    this.#spoken = undefined;
    if (this.#state) this.update(this.#state);
  }

  #grab(event: PointerEvent): void {
    this.#catchUp();
    ignoreScrollingTouch(event);
  }

  #point(event: PointerEvent | null): void {
    const box = this.root.querySelector('.track')?.getBoundingClientRect();
    this.#pointed = event && box ? (event.clientX - box.left) / box.width : null;
    if (this.#state) this.update(this.#state);
  }

  #marksOf(markers: readonly Marker[], end: number): Marked {
    const known = this.#marked;
    const isSame = known?.markers === markers;
    if (isSame && end >= known.end && end <= known.end * GROWTH) return known;
    const starts = isSame ? known.starts : termStarts(markers);
    // A staging move has a mark of its own.
    const actions = foldMoves(markers).filter((one) => isUserAction(one) && !('isMove' in one));
    this.#marked = { markers, end, places: markPlaces(markers, end), starts, actions };
    return this.#marked;
  }

  #branches(branches: readonly ListedBranch[]): TemplateResult {
    const { t } = this;
    const current = branches.find((branch) => branch.current);
    return html`
      <button type="button" class="ghost" data-do="redo-action" @click=${() => this.emit('redo')}>${actionIcon('redo')}${t.redo}</button>
      <button type="button" class="ghost" data-do="fork" title=${t.forkHint} @click=${() => this.emit('fork')}>${actionIcon('fork')}${t.fork}</button>
      ${
        branches.length > 1
          ? html`<label class="branch"><span class="quiet">${t.branch}</span>
              <select data-do="branch" .value=${String(current?.id ?? 0)} @change=${(event: Event) => this.emit('branch', value(event))}>
                ${branches.map((branch) => html`<option value=${branch.id} .selected=${branch.current}>${branch.name}</option>`)}
              </select></label>`
          : nothing
      }
    `;
  }
}

/** A marker's `term` is the highest of any server, which need not be the term of its election. */
const withOwnTerm = (marker: Marker): Marker =>
  marker.event === 'becomeLeader' || marker.event === 'becomeCandidate'
    ? { ...marker, term: marker.data.term }
    : marker;

interface Marked {
  markers: readonly Marker[];
  /** How long the run was. */
  end: number;
  places: ReturnType<typeof markPlaces>;
  starts: readonly Marker[];
  actions: readonly Marker[];
}

function value(event: Event): number {
  return Number((event.target as HTMLInputElement | HTMLSelectElement).value);
}
