import { scaleLinear } from 'd3-scale';
import { html, nothing, render, type TemplateResult } from 'lit';
import type { Failure, MetricsReport } from '../../model/index.js';
import { figureButtons } from '../../ui/figure/buttons.js';
import type { Picture } from '../../ui/figure/caption.js';
import { adopt } from '../../ui/sheet.js';
import type { PanelHost } from '../../ui/view.js';
import { WideView } from '../../ui/wide-view.js';
import { download } from '../../util/download.js';
import { type Chart, charts, windowOf } from './charts.js';
import { csv } from './csv.js';
import { DASHES, figure, type Palette } from './figure.js';
import css from './metrics.css?inline';
import { PLOT, plot } from './plot.js';
import { table, windows } from './table.js';

/** The run that is laid under the shown one; its report may be on its way. */
export interface Overlay {
  name: string;
  report: MetricsReport | null;
}

export interface MetricsState {
  report: MetricsReport | null;
  /** The window that was asked for; 0: whatever fits. */
  windowMs: number;
  windows: readonly number[];
  timeMs: number;
  endTimeMs: number;
  error: Failure | null;
  overlay: Overlay | null;
  /** The run stands still, and has gone further than the report tells: another one is on its way. */
  isOutdated: boolean;
  /** Id of what is laid under, or nothing. */
  chosen: string;
  sources: readonly { id: string; kind: 'branch' | 'pin'; name: string }[];
  /** What makes the shown run another protocol than Raft; empty if it is Raft. */
  modified: string;
  /** What the numbers are called as a file. */
  file: string;
}

const TWO_COLUMNS = 520;
const GAP = 18;
/** Charts that are added at once when they are first shown: together they would hold up the page. */
const NEXT_CHARTS = 2;
const COLOURS = ['follower', 'candidate', 'leader', 'paused', 'danger', 'precandidate', 'muted', 'ink'];

/** What was measured over time, as small multiples or as tables. */
export class MetricsView extends WideView {
  #state: MetricsState | null = null;
  #charts: Chart[] = [];
  #idle: string[] = [];
  #drawn: { report: MetricsReport | null; other: MetricsReport | null } = { report: null, other: null };
  #crosshair: number | null = null;
  /** Whether numbers are shown instead of plots. */
  asTable = false;
  #detail = '';
  #page = 0;
  /** How many charts have been shown. */
  #shown = 0;
  /** How many plots are laid out. When the panel is opened again they come as they did at first, each into the room that it had. */
  #laidOut = Number.POSITIVE_INFINITY;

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
      const made = drawn.report ? charts(drawn.report, drawn.other, this.t) : { busy: [], idle: [] };
      [this.#charts, this.#idle, this.#drawn] = [made.busy, made.idle, drawn];
    }
    this.#render(state);
  }

  protected draw(): void {
    if (this.#state) this.#render(this.#state);
  }

  protected override onSight(isSeen: boolean): void {
    if (!isSeen) this.#laidOut = 0;
    else if (this.#laidOut === 0) this.#laidOut = NEXT_CHARTS;
    else return;
    this.redraw();
  }

  #render(state: MetricsState): void {
    const words = this.t.metrics;
    const { report } = state;
    render(
      html`
        <div class="metrics-bar">
          <span class="group" role="group">
            <button type="button" class="small" data-do="as-plots" aria-pressed=${!this.asTable} @click=${() => this.#show(false)}>${words.asPlots}</button>
            <button type="button" class="small" data-do="as-table" aria-pressed=${this.asTable} @click=${() => this.#show(true)}>${words.asTable}</button>
          </span>
          <label>${words.window} <select name="window" @change=${(event: Event) => this.emit('metricsWindow', Number(chosen(event)))}>
            <option value="0" .selected=${state.windowMs === 0}>${report ? words.windowValue(report.windowMs) : '–'}</option>
            ${state.windows.map((windowMs) => html`<option value=${windowMs} .selected=${windowMs === state.windowMs}>${words.windowValue(windowMs)}</option>`)}
          </select></label>
          <label>${words.overlay} <select name="overlay" @change=${(event: Event) => this.emit('overlay', chosen(event))}>
            <option value="" .selected=${state.chosen === ''}>${words.overlayNone}</option>
            ${state.sources.map(({ id, kind, name }) => html`<option value=${id} .selected=${id === state.chosen}>${kind === 'branch' ? words.overlayBranch(name) : words.overlayPin(name)}</option>`)}
          </select></label>
          <button type="button" class="small" data-do="pin" title=${words.pinHint} ?disabled=${!report || state.isOutdated} @click=${() => this.emit('pin')}>${words.pin}</button>
          <span class="group" role="group" aria-label=${words.exportLabel}>
            <button type="button" class="small" data-export="csv" ?disabled=${!report || state.isOutdated} @click=${() => this.#saveTable()}>CSV</button>
            ${figureButtons(this.t, 'metrics', (command) => this.emit('figure', command), !report)}
          </span>
        </div>
        ${state.error === null ? nothing : html`<p class="problem" role="alert">${words.failed(this.t.error(state.error))}</p>`}
        ${report ? this.#body(state, report) : html`<p class="quiet">${words.loading}</p>`}
      `,
      this.root,
    );
  }

  #body(state: MetricsState, report: MetricsReport): TemplateResult {
    const words = this.t.metrics;
    const { overlay } = state;
    const at = this.#at(state, report);
    const idle = this.#idle.length > 0 ? html`<p class="quiet">${words.nothingIn(this.#idle)}</p>` : nothing;
    const note = overlay
      ? html`<p class="quiet overlay-note">${words.thisRun} · ${words.otherRun(overlay.name)}</p>`
      : nothing;
    const isWhole = this.#shown >= this.#charts.length;
    if (!isWhole) {
      this.#shown += NEXT_CHARTS;
      this.redraw();
    }
    const shown = this.#charts.slice(0, this.#shown);
    if (this.asTable) {
      const detail = this.#charts.find(({ id }) => id === this.#detail) ?? this.#charts[0];
      return html`
        ${table(shown, report, overlay?.report ?? null, at, this.t)}
        <label class="windows-of">${words.windowsOf} <select name="detail" @change=${(event: Event) => this.#choose(chosen(event))}>
          ${this.#charts.map(({ id, title }) => html`<option value=${id} .selected=${id === detail?.id}>${title}</option>`)}
        </select></label>
        ${detail && isWhole ? windows(detail, report, { page: this.#page, turnTo: (page) => this.#choose(detail.id, page) }, this.t) : nothing}
        ${idle}`;
    }
    const columns = this.width >= TWO_COLUMNS ? 2 : 1;
    const grid = {
      width: Math.floor((Math.max(this.width, 240) - (columns - 1) * GAP) / columns),
      endMs: this.#endMs(report),
      windowMs: report.windowMs,
      at,
      timeMs: state.timeMs,
      isChosen: this.#crosshair !== null,
    };
    const plots = shown.map((chart, i) => plot(chart, grid, this.t, i >= this.#laidOut));
    if (this.#laidOut > 0) this.#layOutMore(shown.length);
    return html`${note}<div class="plots ${columns === 2 ? 'two' : ''}">${plots}</div>${idle}`;
  }

  #layOutMore(plots: number): void {
    if (this.#laidOut >= plots) {
      this.#laidOut = Number.POSITIVE_INFINITY;
      return;
    }
    this.#laidOut += NEXT_CHARTS;
    this.redraw();
  }

  #endMs(report: MetricsReport): number {
    return Math.max(report.spanMs, this.#state?.overlay?.report?.spanMs ?? 0);
  }

  /** The window of the crosshair, or of the present moment. */
  #at({ timeMs }: MetricsState, report: MetricsReport): number {
    return windowOf(this.#crosshair ?? timeMs, report.windowMs, this.#endMs(report));
  }

  #show(asTable: boolean): void {
    if (asTable !== this.asTable) this.#shown = 0;
    this.asTable = asTable;
    this.redraw();
  }

  #choose(id: string, page = 0): void {
    this.#page = page;
    this.#detail = id;
    this.redraw();
  }

  // ---------------------------------------------------------------- crosshair

  #point(timeMs: number | null): void {
    if (timeMs === this.#crosshair) return;
    this.#crosshair = timeMs;
    this.redraw();
  }

  #timeAt(event: MouseEvent): number | null {
    const target = event.target instanceof Element ? event.target.closest('[role="slider"]') : null;
    const report = this.#state?.report;
    if (!target || !report) return null;
    const { left, width } = target.getBoundingClientRect();
    const times = scaleLinear([PLOT.left, width - PLOT.right], [0, this.#endMs(report)]).clamp(true);
    return times(event.clientX - left);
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
    if (!isPlot || !report || !this.#state || event.altKey || event.ctrlKey || event.metaKey) return;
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
    const { thisRun } = this.t.metrics;
    const runs = [{ name: modified ? `${thisRun} (${modified})` : thisRun, report }];
    if (overlay?.report) runs.push({ name: overlay.name, report: overlay.report });
    download(new Blob([csv(runs)], { type: 'text/csv' }), file);
  }

  /** All plots as a figure; `null` as long as there are none. */
  figure(): Picture | null {
    const { report, overlay, isOutdated } = this.#state ?? {};
    if (!report || isOutdated) return null;
    const options = { windowMs: report.windowMs, endMs: this.#endMs(report), other: overlay?.name ?? null };
    return figure(this.#charts, this.#palette(), options, this.t);
  }

  /** The colours of the theme as they are now: what a token is made of cannot be read, only what comes of it. */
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
