import { scaleLinear } from 'd3-scale';
import { html, nothing, render, type TemplateResult } from 'lit';
import type { MetricsReport } from '../../analysis/index.js';
import type { ChartId } from '../../scenario/presentation/highlight.js';
import { figureButtons } from '../../ui/graphics/buttons.js';
import type { Picture } from '../../ui/graphics/caption.js';
import { pointerIn } from '../../ui/screen-scale.js';
import { adopt } from '../../ui/sheet.js';
import type { PanelHost } from '../../ui/view.js';
import { WideView } from '../../ui/wide-view.js';
import { download } from '../../util/download.js';
import { hasModifier, isComposing } from '../../util/key-event.js';
import { type Chart, charts, windowOf, withPresentSizes } from './charts.js';
import { csv } from './csv.js';
import { DASHES, figure, type Palette } from './figure.js';
import css from './metrics.css?inline';
import { PLOT, plot } from './plot.js';
import { stringsOf } from './strings.js';
import { table, windows } from './table.js';

/** The run that the current one is compared with. */
export interface Overlay {
  name: string;
  report: MetricsReport;
}

export interface MetricsState {
  report: MetricsReport;
  /** The chosen window; 0 is automatic. */
  windowMs: number;
  windows: readonly number[];
  timeMs: number;
  /** Measures the run up to the present. `null` if `report` ends there. */
  present: (() => MetricsReport) | null;
  overlay: Overlay | null;
  /** The id of the overlay; empty if there is none. */
  chosen: string;
  sources: readonly { id: string; kind: 'branch' | 'pin'; name: string }[];
  /** The "modified Raft" label of the run; empty if there is none. */
  modified: string;
  /** The name of the CSV file. */
  file: string;
  /** Set in a figure: the charts that its author asks for. */
  only: readonly ChartId[] | null;
  /** The lines end at the present, because what follows would give away the answer to a lesson's question. */
  hidesFuture: boolean;
}

const MIN_PLOT_WIDTH = 300;
const MAX_COLUMNS = 4;
const GAP = 18;
/** In a figure, two charts that are both named stand side by side from this width on, or else one above the other. */
const PAIR = { width: 400, height: 220 };
const COLOURS = ['follower', 'candidate', 'leader', 'paused', 'danger', 'precandidate', 'muted', 'ink'];

/** The metrics over time, as small multiples or as tables. */
export class MetricsView extends WideView {
  #state: MetricsState | null = null;
  #charts: Chart[] = [];
  #all: Chart[] = [];
  #idle: string[] = [];
  #drawn: { report: MetricsReport | null; other: MetricsReport | null } = { report: null, other: null };
  #crosshair: number | null = null;
  /** Whether numbers are shown instead of plots. */
  asTable = false;
  #detail = '';
  #page = 0;
  /** In a figure: the height that titles and legends leave to each plot. It only shrinks, so changing values move nothing. */
  #fitted = { key: '', height: 0 };

  constructor(host: PanelHost) {
    super(host);
    adopt(this.root, css);
    this.root.addEventListener('keydown', (event) => this.#onKey(event));
    this.root.addEventListener('pointermove', (event) => this.#onMove(event));
    this.root.addEventListener('pointerleave', () => this.#point(null));
    this.root.addEventListener('click', (event) => this.#onClick(event));
  }

  update(state: MetricsState): void {
    this.#state = state;
    const drawn = { report: state.report, other: state.overlay?.report ?? null };
    if (drawn.report !== this.#drawn.report || drawn.other !== this.#drawn.other) {
      const made = charts(drawn.report, drawn.other, this.t);
      this.#all = made.all;
      this.#charts = made.busy;
      this.#idle = made.idle;
      this.#drawn = drawn;
    }
    this.#render(state);
  }

  protected draw(): void {
    if (this.#state) this.#render(this.#state);
  }

  #render(state: MetricsState): void {
    const words = stringsOf(this.t);
    const { report } = state;
    if (state.only) {
      // Draws nothing until the width is known, or the charts would be painted in the wrong places.
      if (this.width > 0) this.#renderCompact(state, state.only);
      return;
    }
    render(
      html`
        <div class="metrics-bar">
          <span class="segmented" role="group">
            <button type="button" class="small" data-do="as-plots" aria-pressed=${!this.asTable} @click=${() => this.#show(false)}>${words.asPlots}</button>
            <button type="button" class="small" data-do="as-table" aria-pressed=${this.asTable} @click=${() => this.#show(true)}>${words.asTable}</button>
          </span>
          <label>${words.window} <select name="window" @change=${(event: Event) => this.emit('metricsWindow', Number(chosen(event)))}>
            <option value="0" .selected=${state.windowMs === 0}>${state.windowMs === 0 ? words.windowAuto(report.windowMs) : words.auto}</option>
            ${state.windows.map((windowMs) => html`<option value=${windowMs} .selected=${windowMs === state.windowMs}>${words.windowValue(windowMs)}</option>`)}
          </select></label>
          <label>${words.overlay} <select name="overlay" @change=${(event: Event) => this.emit('overlay', chosen(event))}>
            <option value="" .selected=${state.chosen === ''}>${words.overlayNone}</option>
            ${state.sources.map(({ id, kind, name }) => html`<option value=${id} .selected=${id === state.chosen}>${kind === 'branch' ? words.overlayBranch(name) : words.overlayPin(name)}</option>`)}
          </select></label>
          <button type="button" class="small" data-do="pin" title=${words.pinHint} @click=${() => this.emit('pin')}>${words.pin}</button>
          <span class="group" role="group" aria-label=${words.exportLabel}>
            <button type="button" class="small" data-export="csv" @click=${() => this.#saveTable()}>CSV</button>
            ${figureButtons(this.t, 'metrics', (command) => this.emit('figure', command))}
          </span>
        </div>
        ${this.#body(state, report)}
      `,
      this.root,
    );
  }

  #body(state: MetricsState, report: MetricsReport): TemplateResult {
    const words = stringsOf(this.t);
    const { overlay } = state;
    const at = this.#at(state, report);
    const idle = this.#idle.length > 0 ? html`<p class="quiet">${words.nothingIn(this.#idle)}</p>` : nothing;
    const note = overlay
      ? html`<p class="quiet overlay-note">${words.thisRun} · ${words.otherRun(overlay.name)}</p>`
      : nothing;
    if (this.asTable) {
      const detail = this.#charts.find(({ id }) => id === this.#detail) ?? this.#charts[0];
      return html`
        ${table(this.#charts, report, overlay?.report ?? null, at, this.t)}
        <label class="windows-of">${words.windowsOf} <select name="detail" @change=${(event: Event) => this.#choose(chosen(event))}>
          ${this.#charts.map(({ id, title }) => html`<option value=${id} .selected=${id === detail?.id}>${title}</option>`)}
        </select></label>
        ${detail ? windows(detail, report, { page: this.#page, turnTo: (page) => this.#choose(detail.id, page) }, this.t) : nothing}
        ${idle}`;
    }
    const columns = Math.max(1, Math.min(MAX_COLUMNS, Math.floor((this.width + GAP) / (MIN_PLOT_WIDTH + GAP))));
    return html`${note}${this.#plots(this.#charts, state, columns, PLOT.height)}${idle}`;
  }

  /** In a figure: the one or two charts that were named last, or else the first in which something happens. */
  #renderCompact(state: MetricsState, ids: readonly ChartId[]): void {
    const named = [...new Set(ids)].flatMap((id) => this.#all.filter((chart) => chart.id === id));
    const isBeside = this.width >= (named.length > 0 ? PAIR.width : 2 * MIN_PLOT_WIDTH);
    const room = isBeside || (named.length > 0 && this.height >= PAIR.height) ? 2 : 1;
    const wanted =
      named.length > 0 ? named.slice(-room) : (this.#charts.length > 0 ? this.#charts : this.#all).slice(0, room);
    const { report, present, timeMs } = state;
    const nowMs = windowOf(timeMs, report.windowMs, this.#endMs(report));
    const shown = present ? wanted.map((chart) => withPresentSizes(chart, nowMs, present)) : wanted;
    const [columns, rows] = isBeside ? [shown.length, 1] : [1, shown.length];
    const key = [this.width, this.height, ...shown.map(({ id }) => id)].join();
    if (key !== this.#fitted.key) this.#fitted = { key, height: Math.floor(this.height / rows) };
    const draw = () =>
      render(this.#plots(shown, state, columns, Math.max(this.#fitted.height, PLOT.minHeight)), this.root);
    draw();
    const excess = this.root.scrollHeight - this.root.clientHeight;
    if (excess <= 0 || this.#fitted.height <= PLOT.minHeight) return;
    this.#fitted.height -= Math.ceil(excess / rows);
    draw();
  }

  #plots(shown: readonly Chart[], state: MetricsState, columns: number, height: number): TemplateResult {
    const { report } = state;
    const grid = {
      height,
      width: Math.floor((Math.max(this.width, 240) - (columns - 1) * GAP) / columns),
      endMs: this.#endMs(report),
      windowMs: report.windowMs,
      at: this.#at(state, report),
      timeMs: state.timeMs,
      untilMs: state.hidesFuture ? state.timeMs : Number.POSITIVE_INFINITY,
      isChosen: this.#crosshair !== null,
    };
    const plots = shown.map((chart) => plot(chart, grid, this.t));
    return html`<div class="plots" data-columns=${columns}>${plots}</div>`;
  }

  #endMs(report: MetricsReport): number {
    return Math.max(report.spanMs, this.#state?.overlay?.report.spanMs ?? 0);
  }

  /** The window of the crosshair, or of the present moment. */
  #at({ timeMs }: MetricsState, report: MetricsReport): number {
    return windowOf(this.#crosshair ?? timeMs, report.windowMs, this.#endMs(report));
  }

  #show(asTable: boolean): void {
    this.asTable = asTable;
    this.draw();
  }

  #choose(id: string, page = 0): void {
    this.#page = page;
    this.#detail = id;
    this.draw();
  }

  // ---------------------------------------------------------------- crosshair

  #point(timeMs: number | null): void {
    if (timeMs === this.#crosshair) return;
    this.#crosshair = timeMs;
    this.draw();
  }

  #timeAt(event: MouseEvent): number | null {
    const target = event.target instanceof Element ? event.target.closest('[role="slider"]') : null;
    const report = this.#state?.report;
    if (!target || !report) return null;
    const times = scaleLinear([PLOT.left, target.clientWidth - PLOT.right], [0, this.#endMs(report)]).clamp(true);
    return times(pointerIn(target, event).x);
  }

  #onMove(event: PointerEvent): void {
    this.#point(this.#timeAt(event));
  }

  #onClick(event: MouseEvent): void {
    const time = this.#timeAt(event);
    if (time !== null) this.emit('seekTime', time);
  }

  #onKey(event: KeyboardEvent): void {
    const { report } = this.#state ?? {};
    const isPlot = event.target instanceof Element && event.target.matches('[role="slider"]');
    if (!isPlot || !report || !this.#state || isComposing(event) || hasModifier(event)) return;
    const at = this.#at(this.#state, report);
    const by = { ArrowLeft: -1, ArrowDown: -1, ArrowRight: 1, ArrowUp: 1, PageDown: -10, PageUp: 10 }[event.key];
    if (by !== undefined) this.#point(Math.max(0, Math.min(this.#endMs(report), at + by * report.windowMs)));
    else if (event.key === 'Home') this.#point(0);
    else if (event.key === 'End') this.#point(this.#endMs(report));
    else if (event.key === 'Enter' || event.key === ' ') this.emit('seekTime', at);
    else return;
    event.preventDefault();
    event.stopPropagation();
  }

  // ---------------------------------------------------------------- export

  #saveTable(): void {
    const { report, overlay, modified, file } = this.#state ?? {};
    if (!report || !file) return;
    const { thisRun } = stringsOf(this.t);
    const runs = [{ name: modified ? `${thisRun} (${modified})` : thisRun, report }];
    if (overlay) runs.push({ name: overlay.name, report: overlay.report });
    download(new Blob([csv(runs)], { type: 'text/csv' }), file);
  }

  /** All plots as a figure; `null` as long as there are none. */
  figure(): Picture | null {
    const { report, overlay } = this.#state ?? {};
    if (!report) return null;
    const options = { windowMs: report.windowMs, endMs: this.#endMs(report), other: overlay?.name ?? null };
    return figure(this.#charts, this.#palette(), options, this.t);
  }

  /** The current colors of the theme. A token's color can only be read from an element that uses it. */
  #palette(): Palette {
    const probe = document.createElement('span');
    this.root.append(probe);
    const colour = (token: string) => {
      probe.style.color = `var(--raft-${token})`;
      return getComputedStyle(probe).color;
    };
    const palette = {
      font: getComputedStyle(this.root).fontFamily,
      ink: colour('ink'),
      muted: colour('muted'),
      grid: colour('line'),
      lines: COLOURS.slice(0, DASHES.length).map(colour),
    };
    probe.remove();
    return palette;
  }
}

function chosen(event: Event): string {
  return (event.target as HTMLSelectElement).value;
}
