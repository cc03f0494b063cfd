import { scaleLinear } from 'd3-scale';
import { html, nothing, render, svg, type TemplateResult } from 'lit';
import { guard } from 'lit/directives/guard.js';
import { isViolation } from '../../analysis/clients/history-check.js';
import type { HistoryReport, Level, OperationView } from '../../analysis/index.js';
import type { PanelStrings } from '../../i18n/index.js';
import { preventFling } from '../../ui/fling.js';
import { figureButtons } from '../../ui/graphics/buttons.js';
import { markView } from '../../ui/graphics/mark-view.js';
import { type Measure, measureIn } from '../../ui/graphics/measure.js';
import { measure } from '../../ui/graphics/text.js';
import { withFinding } from '../../ui/request-text.js';
import { pointerIn, screenScale } from '../../ui/screen-scale.js';
import { adopt } from '../../ui/sheet.js';
import type { PanelHost } from '../../ui/view.js';
import { WideView } from '../../ui/wide-view.js';
import { hasModifier, isComposing } from '../../util/key-event.js';
import { shortcutKey } from '../../util/shortcut-key.js';
import { type Chart, chartOf, layoutOf, type Part, tops } from './chart.js';
import { defaultSpan, violationSpan } from './default-span.js';
import { type DetailsProps, details } from './details.js';
import marksCss from './drawing/drawing.css?inline';
import { type Fault, faultOf } from './drawing/labels.js';
import type { Bar } from './drawing/plan/bars.js';
import { wordsOf } from './drawing/strings.js';
import { focusOperation, operationAt, targets } from './drawing/targets.js';
import css from './history.css?inline';
import { inFull, outcomeOf } from './labels.js';
import { type Lane, lay, neighbour, type Placed } from './lanes.js';
import { levels } from './levels.js';
import { firstError, Points, pointsOf, unplaced } from './points.js';
import type { HistoryState, Outlook, Past } from './state.js';
import { checkStatus } from './status.js';
import { everything, follow, pan, reveal, type Span, zoom } from './window.js';

/** From this width on, the verdicts stand beside the chart. Their column and its gap are as wide as in history.css. */
const BESIDE_FROM = 800;
const BESIDE_WIDTH = 396;
const ZOOM = 1.6;
/** A press that moves further is a drag. */
const DRAG_PX = 4;
const MIN_WIDTH = 120;

/** Client operations as intervals over time, one lane per client, with the result of the consistency check. */
export class HistoryView extends WideView {
  #state: HistoryState | null = null;
  #operations: readonly OperationView[] | null = null;
  #lanes: Lane[] = [];
  #faults: Fault[] = [];
  #measure: Measure | undefined;
  #drawn: { inputs: unknown[]; chart: Chart } | null = null;
  #span: Span = { fromMs: 0, toMs: 1 };
  /** The user chose the window. Otherwise it adapts as the run grows. */
  #chosen = false;
  #following = true;
  #active: number | null = null;
  /** The moment and the operation under the pointer. */
  #cursor: number | null = null;
  #hovered: number | null = null;
  #level: Level | null = null;
  #report: HistoryReport | null = null;
  /** "First error" was pressed and found nothing. */
  #foundNoError = false;
  #points = new Points();
  #drag: { x: number; span: Span; moved: boolean } | null = null;

  readonly #past: Past;

  constructor(host: PanelHost & { invalidate?(): void }, past: Past) {
    super(host);
    this.#past = past;
    adopt(this.root, css);
    adopt(this.root, marksCss);
    this.root.addEventListener('keydown', (event) => this.#onKey(event));
    this.root.addEventListener('focusin', (event) => this.#onFocus(event));
  }

  /** Clears the window and the selection, for another history. */
  reset(): void {
    this.#chosen = false;
    this.#active = null;
    this.#hovered = null;
    this.#cursor = null;
  }

  get outlook(): Outlook {
    return { span: this.#chosen ? this.#span : null, follows: this.#following };
  }

  set outlook({ span, follows }: Outlook) {
    this.#chosen = span !== null;
    if (span) this.#span = span;
    this.#following = follows;
  }

  update(state: HistoryState): void {
    if (state.markers !== this.#state?.markers || state.actions !== this.#state.actions)
      this.#faults = faultsIn(state, this.t);
    this.#state = state;
    if (state.operations !== this.#operations) {
      this.#lanes = lay(state.operations, this.#lanes, this.#operations ?? []);
      this.#operations = state.operations;
      this.#foundNoError = false;
    }
    const report = state.check.status === 'checked' && state.check.report.levels[0] ? state.check.report : null;
    const isNew = report !== this.#report;
    if (isNew) this.#setReport(report);
    if (!this.#chosen) this.#span = defaultSpan(state, this.#lanes, this.#plotWidth(state));
    if (this.#following && !state.imported) this.#keepInView(state);
    this.#render(state);
    if (isNew && state.imported) this.#showViolation(state);
  }

  /** Draws the order of the strongest level that has one. */
  #setReport(report: HistoryReport | null): void {
    this.#report = report;
    this.#foundNoError = false;
    this.#show(report?.levels.find(({ witness, prefix }) => witness.length + prefix.length > 0)?.level ?? null);
  }

  #show(level: Level | null): void {
    this.#level = level;
    const result = this.#report?.levels.find((one) => one.level === level);
    this.#points = result ? pointsOf(this.#operations ?? [], result) : new Points();
  }

  #keepInView({ timeMs, endTimeMs, playing }: HistoryState): void {
    const { fromMs, toMs } = this.#span;
    if (timeMs >= fromMs && timeMs <= toMs) return;
    this.#span = playing ? follow(timeMs, toMs - fromMs, endTimeMs) : reveal(this.#span, timeMs, timeMs, endTimeMs);
  }

  // ---------------------------------------------------------------- drawing

  protected draw(): void {
    if (this.#state) this.#render(this.#state);
  }

  #render(state: HistoryState): void {
    const { t } = this;
    const words = t.history;
    const { check, operations, imported } = state;
    const report = this.#report;
    const isEmpty = this.#lanes.length === 0;
    // One button starts and cancels the check, so that the focus stays where it is.
    const isChecking = check.status === 'checking';
    render(
      html`
        ${state.header}
        <div class="history-bar">
          <button type="button" class="small" data-do=${isChecking ? 'cancel-check' : 'check-history'} ?disabled=${isEmpty} @click=${() => this.emit('checkHistory', !isChecking)}>${isChecking ? words.cancel : check.status === 'checked' ? words.checkAgain : words.check}</button>
          <button type="button" class="small" data-do="first-error" ?disabled=${isEmpty} @click=${() => this.#toFirstError()}>${words.firstError}</button>
          ${state.tools}
          <span class="group zoom" role="group">
            <button type="button" class="small" data-do="zoom-out" title=${words.zoomOut} aria-label=${words.zoomOut} @click=${() => this.#zoom(ZOOM)}>−</button>
            <button type="button" class="small" data-do="zoom-in" title=${words.zoomIn} aria-label=${words.zoomIn} @click=${() => this.#zoom(1 / ZOOM)}>+</button>
            <button type="button" class="small" data-do="zoom-all" @click=${() => this.#zoomAll()}>${words.zoomAll}</button>
            <label class="check" ?hidden=${imported !== undefined}><input type="checkbox" name="follow" .checked=${this.#following} @change=${(event: Event) => this.#follow(event)} /> ${words.follow}</label>
          </span>
          <span class="group">
            ${figureButtons(t, 'history', (command) => this.emit('figure', command), isEmpty)}
          </span>
        </div>
        <p class="check-status" role="status">${checkStatus(check, this.#foundNoError, t)} ${this.#points.size > 0 ? words.dots : nothing}</p>
        <div class="history-body ${this.#isBeside ? 'beside' : ''}">
          <div class="history-main">${isEmpty ? html`<p class="quiet">${words.none}</p>` : this.#chart(state)}</div>
          ${report ? levels({ report, operations, imported, shown: this.#level, unplacedAt: (result) => this.#unplacedAt(result), onLevel: (level) => this.#toggle(level), onOperation: (id) => this.#goTo(id) }, t) : nothing}
        </div>
      `,
      this.root,
    );
  }

  get #isBeside(): boolean {
    return this.#report !== null && this.width >= BESIDE_FROM;
  }

  /** The chart. `undefined`: there are no operations; `null`: nothing has been drawn yet. */
  figure(): Element | null | undefined {
    return this.#state && (this.root.querySelector('.chart') ?? undefined);
  }

  #chart(state: HistoryState): TemplateResult {
    const { t } = this;
    const { layout, leaders, clients, times, bars, clumps } = this.#chartFor(state);
    const { width, axis, barPx } = layout;
    const line = (timeMs: number | null, name: string, { height }: Part) => {
      const at = { step: 0, timeMs: timeMs ?? Number.NaN };
      return axis.includes(at) ? svg`<path class=${name} d="M${axis.x(at)} 0v${height}"></path>` : nothing;
    };
    const painted = (part: Part) =>
      svg`<g aria-hidden="true">${guard([part], () => part.marks.map(markView))}</g>${line(state.timeMs, 'playhead', part)}`;
    const buttons = () => svg`
      ${targets(bars, { barPx, active: this.#active, nameOf: (bar) => this.#nameOf(bar, state) })}
      ${clumps.map(({ left, y, width: px, fromMs, toMs, count, unsuccessful }) => svg`<rect class="clump" x=${left} y=${y} width=${px} height=${barPx} data-from=${fromMs} data-to=${toMs}><title>${t.history.clump(count, unsuccessful)}</title></rect>`)}`;
    return html`
      <div class="chart history-marks" @pointermove=${this.#onMove} @pointerleave=${this.#onLeave} @pointerdown=${this.#onDown} @pointerup=${this.#onUp} @pointercancel=${this.#onLeave} @wheel=${this.#onWheel}>
        <svg class="leaders" width=${width} height=${leaders.height} aria-hidden="true">${painted(leaders)}</svg>
        <div class="lanes scroller" @scroll=${() => this.draw()}>
          <svg class="lanes-drawn" width=${width} height=${clients.height} role="group" aria-label=${state.imported ? t.history.file.chartLabel : t.history.chartLabel}>
            ${painted(clients)}${line(this.#cursor, 'cursor', clients)}${guard([bars], buttons)}
          </svg>
        </div>
        <svg class="time-axis" width=${width} height=${times.height} aria-hidden="true">${times.marks.map(markView)}</svg>
      </div>
      ${details(this.#detailsProps(state), t, { seekTime: (timeMs) => this.emit('seekTime', timeMs), explain: (op) => this.#explain(op) })}
    `;
  }

  /** The chart for a state. It is cached, because the pointer moves far more often than the marks change. */
  #chartFor(state: HistoryState): Chart {
    const top = this.root.querySelector('.lanes')?.scrollTop ?? 0;
    const frame = this.#frame(state);
    const inputs = [state, frame.width, frame.span, top, this.#active, this.#points];
    if (this.#drawn?.inputs.every((one, i) => one === inputs[i])) return this.#drawn.chart;
    const chart = chartOf({
      ...state,
      ...frame,
      faults: this.#faults,
      scroll: { top, height: innerHeight },
      active: this.#active,
      points: this.#points,
      unplaced: this.#unplaced(),
    });
    this.#drawn = { inputs, chart };
    return chart;
  }

  #nameOf({ operation: { view, finding } }: Bar, { imported }: HistoryState): string {
    const { t } = this;
    const location = imported?.locations[view.id];
    const when = location ? t.history.file.location(location) : t.history.called(view.calledMs);
    const outcome = t.history.outcome[outcomeOf(view)];
    const marked = withFinding(outcome, finding, t);
    const point = this.#points.get(view.id);
    const name = t.history.operationLabel(view.client, inFull(view, t), marked, when);
    return point ? `${name} · ${t.history.point(point.number, point.key)}` : name;
  }

  /** Explains the outcome of an operation, seeking to it first if it is after the playhead. */
  #explain(op: OperationView): void {
    if (this.#past.eventOf(op) === null) this.emit('seekTime', op.returnedMs ?? op.calledMs);
    const event = this.#past.eventOf(op);
    if (event !== null) this.emit('explain', event);
  }

  /** What the layout of the chart depends on. */
  #frame({ leaderships, imported }: HistoryState): Parameters<typeof layoutOf>[0] {
    const width = Math.max(this.width - (this.#isBeside ? BESIDE_WIDTH : 0), MIN_WIDTH);
    this.#measure ??= this.width > 0 ? measureIn(this.root) : undefined;
    const { t } = this;
    return { width, t, measure: this.#measure ?? measure, lanes: this.#lanes, span: this.#span, leaderships, imported };
  }

  #plotWidth(state: HistoryState): number {
    const { left, right } = layoutOf(this.#frame(state));
    return right - left;
  }

  /** The operations that violate the shown level, or else the strongest violated one. */
  #unplaced(): Set<number> {
    const results = this.#report?.levels ?? [];
    const result =
      results.find(({ level }) => level === this.#level) ?? results.find(({ verdict }) => verdict === 'violated');
    return new Set(result ? this.#unplacedAt(result) : []);
  }

  /** For linearizability these are the answers that every view marks, if the checker has found them. */
  #unplacedAt(result: HistoryReport['levels'][number]): number[] {
    const breaks = result.level === 'linearizable' ? (this.#state?.answers?.breaks ?? []) : [];
    return breaks.length > 0 ? breaks.map(({ operation }) => operation) : unplaced(result);
  }

  #detailsProps({ operations, imported, markers, leaderships, findingOf }: HistoryState): DetailsProps {
    const id = this.#hovered ?? this.#active;
    const op = id === null ? undefined : operations[id];
    const moment = this.#cursor ?? op?.calledMs;
    return {
      op,
      point: id === null ? undefined : this.#points.get(id),
      finding: op && findingOf(op),
      isUnplaced: id !== null && this.#unplaced().has(id),
      cursorMs: this.#cursor,
      recalled: moment === undefined || imported ? null : this.#past.recall(moment, op),
      lanes: this.#lanes,
      markers,
      leaderships,
      imported,
    };
  }

  // ---------------------------------------------------------------- the window

  #choose(span: Span): void {
    this.#span = span;
    this.#chosen = true;
    this.draw();
  }

  #zoom(factor: number, aroundMs?: number): void {
    const { fromMs, toMs } = this.#span;
    const { timeMs = 0, endTimeMs = 1 } = this.#state ?? {};
    const here = timeMs >= fromMs && timeMs <= toMs ? timeMs : (fromMs + toMs) / 2;
    this.#choose(zoom(this.#span, factor, aroundMs ?? here, endTimeMs));
  }

  #zoomAll(): void {
    this.#choose(everything(this.#state?.endTimeMs ?? 1));
  }

  #follow(event: Event): void {
    this.#following = (event.target as HTMLInputElement).checked;
    if (this.#state) this.update(this.#state);
  }

  #toggle(level: Level): void {
    this.#show(level === this.#level ? null : level);
    this.draw();
  }

  #toFirstError(): void {
    const operations = this.#operations ?? [];
    const wrong = operations.find((op) => isViolation(this.#state?.findingOf(op)));
    const found = wrong?.id ?? firstError(operations, this.#report);
    this.#foundNoError = found === null;
    if (found === null) this.draw();
    else this.#goTo(found);
  }

  /** A file has no playhead to follow, so the window zooms to the operations of its violation. */
  #showViolation(state: HistoryState): void {
    const span = this.#report && violationSpan(state, this.#report, this.#plotWidth(state));
    if (!span) return;
    this.#span = span;
    this.#toFirstError();
  }

  #seek(timeMs: number): void {
    if (!this.#state?.imported) this.emit('seekTime', timeMs);
  }

  /** Selects an operation and seeks to its response, or to its invocation if it is pending. */
  #goTo(id: number): void {
    const op = this.#operations?.[id];
    if (!op) return;
    this.#pick(id);
    this.#seek(op.returnedMs ?? op.calledMs);
    this.draw();
  }

  /** Selects an operation and scrolls it into view. */
  #pick(id: number): Placed | undefined {
    const placed = this.#lanes.flatMap(({ all }) => all.filter(({ op }) => op.id === id))[0];
    if (!placed || !this.#state) return undefined;
    this.#active = id;
    // The selection takes precedence over a resting pointer.
    this.#hovered = null;
    this.#cursor = null;
    const { calledMs, returnedMs } = placed.op;
    this.#span = reveal(this.#span, calledMs, returnedMs ?? calledMs, this.#state.endTimeMs);
    this.#chosen = true;
    const scroller = this.root.querySelector('.lanes');
    const top = tops(this.#lanes, layoutOf(this.#frame(this.#state)))[placed.lane] ?? 0;
    if (scroller && (top < scroller.scrollTop || top + 40 > scroller.scrollTop + scroller.clientHeight))
      scroller.scrollTop = top - 20;
    return placed;
  }

  // ---------------------------------------------------------------- keyboard and pointer

  #onKey(event: KeyboardEvent): void {
    const id = operationAt(event);
    if (id === null || isComposing(event) || hasModifier(event)) return;
    const op = this.#operations?.[id];
    if (!op) return;
    if (['ArrowLeft', 'ArrowRight', 'ArrowUp', 'ArrowDown', 'Home', 'End'].includes(event.key)) {
      const from = this.#lanes.flatMap(({ all }) => all.filter((placed) => placed.op.id === id))[0];
      const next = from && neighbour(this.#lanes, from, event.key);
      if (next) this.#moveTo(next.op.id);
    } else if (event.key === 'Enter' || event.key === ' ') {
      this.#active = id;
      this.#seek(event.shiftKey ? (op.returnedMs ?? op.calledMs) : op.calledMs);
    } else if (['+', '=', '-'].includes(shortcutKey(event))) {
      this.#zoom(shortcutKey(event) === '-' ? ZOOM : 1 / ZOOM, op.calledMs);
    } else if (shortcutKey(event) === '0') {
      this.#zoomAll();
    } else return;
    event.preventDefault();
    event.stopPropagation();
  }

  #moveTo(id: number): void {
    if (!this.#pick(id) || !this.#state) return;
    this.#render(this.#state);
    focusOperation(this.root, id);
  }

  #onFocus(event: FocusEvent): void {
    const id = operationAt(event);
    if (id === null || id === this.#active) return;
    this.#active = id;
    this.draw();
  }

  #timeAt(event: MouseEvent): number | null {
    const drawn = this.root.querySelector('.lanes-drawn');
    if (!drawn || !this.#state) return null;
    const { left, right } = layoutOf(this.#frame(this.#state));
    const { x } = pointerIn(drawn, event);
    return x < left || x > right ? null : scaleLinear([left, right], [this.#span.fromMs, this.#span.toMs])(x);
  }

  readonly #onMove = (event: PointerEvent): void => {
    this.#hovered = operationAt(event);
    this.#cursor = this.#timeAt(event);
    if (this.#drag) {
      const moved = (event.clientX - this.#drag.x) / screenScale(event.currentTarget as Element);
      this.#drag.moved ||= Math.abs(moved) > DRAG_PX;
      const { span } = this.#drag;
      const width = this.#plotWidth(this.#state as HistoryState);
      if (this.#drag.moved)
        this.#choose(pan(span, (-moved / width) * (span.toMs - span.fromMs), this.#state?.endTimeMs ?? 1));
    }
    this.draw();
  };

  readonly #onLeave = (): void => {
    this.#drag = null;
    this.#hovered = null;
    this.#cursor = null;
    this.draw();
  };

  readonly #onDown = (event: PointerEvent): void => {
    preventFling(event, 'horizontal');
    if (event.button === 0) this.#drag = { x: event.clientX, span: this.#span, moved: false };
  };

  readonly #onUp = (event: PointerEvent): void => {
    const dragged = this.#drag?.moved ?? true;
    this.#drag = null;
    const time = this.#timeAt(event);
    if (dragged || time === null) return;
    const target = event.target instanceof Element ? event.target : null;
    const clump = target?.closest<SVGElement>('.clump');
    if (clump) {
      const from = Number(clump.dataset.from);
      const to = Number(clump.dataset.to);
      const margin = Math.max(1, (to - from) * 0.1);
      this.#choose({ fromMs: Math.max(0, from - margin), toMs: to + margin });
      return;
    }
    this.#active = operationAt(event) ?? this.#active;
    this.#seek(time);
    this.draw();
  };

  /** Ctrl+wheel zooms and a horizontal wheel pans. The plain wheel scrolls. */
  readonly #onWheel = (event: WheelEvent): void => {
    const { fromMs, toMs } = this.#span;
    if (event.ctrlKey) this.#zoom(event.deltaY > 0 ? 1.2 : 1 / 1.2, this.#timeAt(event) ?? undefined);
    else if (Math.abs(event.deltaX) > Math.abs(event.deltaY)) {
      this.#choose(pan(this.#span, (event.deltaX / this.width) * (toMs - fromMs), this.#state?.endTimeMs ?? 1));
    } else return;
    event.preventDefault();
  };
}

/** The faults, repairs and violations of a run, in their order. */
function faultsIn({ markers, actions }: HistoryState, t: PanelStrings): Fault[] {
  const violations = markers
    .filter(({ kind }) => kind === 'violation')
    .map(({ step, timeMs }) => ({ at: { step, timeMs }, text: wordsOf(t).violation, isRepair: false }));
  return [...actions.flatMap((action) => faultOf(action, t) ?? []), ...violations].sort(
    (a, b) => a.at.step - b.at.step,
  );
}
