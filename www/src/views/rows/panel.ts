// The rows in the page: paints their marks, and lets the reader open an entry or tap a server.

import { html, nothing, render, type SVGTemplateResult, svg } from 'lit';
import { checkOf } from '../../analysis/clients/history-check.js';
import { leaderOf } from '../../analysis/index.js';
import type { Run } from '../../engine/run.js';
import type { CoreStrings } from '../../i18n/index.js';
import { isRepeatedClick } from '../../ui/controls/double-click.js';
import { isMidStory } from '../../ui/controls/stepper.js';
import { markView, THEME } from '../../ui/graphics/mark-view.js';
import { measureInPost } from '../../ui/graphics/measure.js';
import type { PanelContext, RunPanel } from '../../ui/panel.js';
import { adopt } from '../../ui/sheet.js';
import { hasModifier, isComposing } from '../../util/key-event.js';
import { describeRest, describeRow } from './describe.js';
import type { RowsScene, ServerFacts } from './facts/facts.js';
import { type Sample, surveyOf } from './facts/survey.js';
import { widthOf } from './layout/fold.js';
import { layOutStep, type StepLayout } from './layout/step.js';
import { inPixels, type RowsSize } from './layout/view.js';
import { paintLease } from './paint/lease.js';
import { paintMotion, paintTimer } from './paint/motion.js';
import { type PaintedStep, paintStep } from './paint/step.js';
import { type Place, placeAfterKey, placeAt } from './places.js';
import css from './rows.css?inline';
import { inTypedOrder, wordsOf } from './strings.js';

export function mount(context: PanelContext<CoreStrings>): RunPanel {
  const { frame, figure, dispose } = new RowsPanel(context);
  return { update() {}, frame, figure, dispose };
}

class RowsPanel {
  readonly #context: PanelContext<CoreStrings>;
  readonly #resize = new ResizeObserver(() => this.#remeasure());
  #size: RowsSize | undefined;
  /** The survey of the author's story, which a reader's moves keep. */
  #survey: Sample[] = [];
  /** What is drawn, and all that it depends on. */
  #shown: { inputs: Record<string, unknown>; step: PaintedStep } | undefined;
  #opened: Place | undefined;
  #hovered: Place | undefined;

  constructor(context: PanelContext<CoreStrings>) {
    this.#context = context;
    adopt(context.root, css);
    this.#resize.observe(context.root);
    document.fonts.addEventListener('loadingdone', this.#remeasure);
  }

  readonly dispose = (): void => {
    this.#resize.disconnect();
    document.fonts.removeEventListener('loadingdone', this.#remeasure);
  };

  readonly figure = (): Element | null => {
    const { root, store, invalidate } = this.#context;
    if (store.run) this.#draw(store.run, true);
    invalidate();
    return root.querySelector('svg');
  };

  readonly frame = (run: Run): void => this.#draw(run, false);

  readonly #remeasure = (): void => {
    this.#size = undefined;
    this.#context.invalidate();
  };

  #draw(run: Run, isExport: boolean): void {
    const { root, store, t } = this.#context;
    const { highlight, still } = store.state;
    const playing = store.isInMotion;
    const isResting = store.state.playing && !playing;
    const { moves, story } = store;
    const requests = { queue: moves?.queue.value, hasFailed: moves?.hasFailed.value };
    const isNewSize = !this.#size;
    if (isNewSize && root.clientWidth === 0) return;
    this.#size ??= sizeOf(this.#context);
    const { branch, step, timeMs } = run.frame().header;
    const scene: RowsScene = {
      run,
      story,
      highlight,
      t,
      isPlaying: playing,
      isResting,
      isStill: still,
      opened: this.#opened,
    };
    // During playback, the time changes only what `#renderMotion` paints.
    const position = { branch, step, timeMs: playing ? null : timeMs, check: checkOf(run) };
    const inputs = { ...scene, ...position, ...requests, size: this.#size, hovered: this.#hovered, isExport };
    if (!this.#shown || hasChanged(this.#shown.inputs, inputs)) {
      if (moves?.allowed.length) scene.moves = moves;
      const hasLeft = moves?.narration !== undefined;
      if (!hasLeft) this.#survey = surveyOf(scene);
      this.#shown = { inputs, step: paintStep(layOutStep(scene, this.#size, this.#survey, hasLeft)) };
      root.classList.toggle('glides', !(isNewSize || isExport || still || this.#size.isPicture));
      this.#renderStep(this.#shown.step, isExport);
    }
    this.#renderMotion(this.#shown.step);
  }

  #renderStep(step: PaintedStep, isExport: boolean): void {
    const { root, t } = this.#context;
    const { layout } = step;
    const { view } = layout.plan;
    const { width } = view;
    const { height } = layout.plan.vertical;
    const { logX } = layout.plan.horizontal;
    const { pitch } = layout.rows;
    const rest = describeRest(layout);
    root.classList.toggle('takes-taps', this.#takesTaps);
    // The entries have a target of their own. Otherwise a phone takes a tap on the first one for a tap on the server.
    const rows = step.rows.map(
      ({ id, y, server, marks, shape }) => svg`<g class="server-row" .style=${`transform: translateY(${y}px)`}>
        <g role=${server ? 'img' : nothing} aria-label=${server ? describeRow(layout, server) : nothing}>${marks.map(markView)}</g>
        <g data-lease-of=${id} aria-hidden="true"></g>
        <rect class="row-entries" x=${logX} y=${-pitch / 2} width=${widthOf(layout.columns)} height=${pitch} @click=${this.#onClick}></rect>
        ${server ? this.#node(layout, server, shape.map(markView), isExport) : nothing}
      </g>`,
    );
    render(
      html`<div class="rows-detail" role="status">${this.#detail(layout)}</div>
        <svg viewBox="0 0 ${width} ${height}" width=${inPixels(width, view)} height=${inPixels(height, view)} role="group" tabindex="0" aria-label=${wordsOf(t).label}
          @keydown=${this.#onKey} @click=${this.#onClick} @pointermove=${this.#onPointer} @pointerleave=${this.#onPointer} @blur=${() => this.#open(undefined)}>
          <g role="img" aria-label=${rest || nothing} aria-hidden=${rest ? nothing : 'true'}>${step.background.map(markView)}</g>
          ${rows}
          <g class="rows-traffic" aria-hidden="true"></g>
        </svg>`,
      root,
    );
  }

  #renderMotion(step: PaintedStep): void {
    const { root } = this.#context;
    const { traffic, legend, packets } = paintMotion(step);
    const targets = packets.map(({ id, x, y }) => svg`<circle data-message=${id} cx=${x} cy=${y} r="9"></circle>`);
    render([legend.map(markView), traffic.map(markView), targets], root.querySelector('.rows-traffic') as SVGElement);
    for (const timer of root.querySelectorAll<SVGElement>('[data-timer-of]'))
      render(paintTimer(step.layout, Number(timer.dataset.timerOf)).map(markView), timer);
    for (const row of step.rows)
      render(
        paintLease(step.layout, row).map(markView),
        root.querySelector(`[data-lease-of="${row.id}"]`) as SVGElement,
      );
  }

  get #takesTaps(): boolean {
    return this.#context.store.moves?.allowed.includes('crash') === true;
  }

  #node(
    { plan, rows: { pitch }, facts }: StepLayout,
    server: ServerFacts,
    shape: unknown,
    isExport: boolean,
  ): SVGTemplateResult {
    const { store, t } = this.#context;
    const { id } = server;
    const moves = this.#takesTaps && !isExport ? store.moves : undefined;
    const isQueued = moves?.queue.value.some((request) => 'server' in request && request.server === id);
    const suggests = moves?.count === 0 && !moves.hasFailed.value && !isMidStory(this.#context);
    return svg`<g transform="translate(${plan.horizontal.shapeX})"><g part="node" data-server=${id} ?data-queued=${isQueued} ?data-suggested=${suggests && leaderOf(facts)?.id === id}
      role=${moves ? 'button' : nothing} tabindex=${moves ? 0 : nothing} aria-label=${moves?.tapLabel(server, t) ?? nothing} aria-hidden=${moves ? nothing : 'true'}>
      <rect x="-22" y=${-pitch / 2} width="44" height=${pitch}></rect><circle class="halo" r="19"></circle>
      <g data-timer-of=${id}></g><g class="shape">${shape}</g>
    </g></g>`;
  }

  /** Everything about the entry that is opened or pointed at, in words. */
  #detail({ logs, rows: { yOf, pitch }, plan }: StepLayout): unknown {
    const { t } = this.#context;
    const at = this.#hovered ?? this.#opened;
    const cell = at && logs.slots.get(at.index)?.get(at.server)?.cell;
    if (!cell) return nothing;
    const y = yOf(at.server);
    const { zoom = 1 } = plan.view;
    const place =
      y < plan.vertical.height / 2 ? `top: ${zoom * (y + pitch / 2)}px` : `bottom: ${zoom * (pitch / 2 - y)}px`;
    return html`<p .style=${place}><b>${t.logs.place(at.server, at.index, at.index)}</b> ${inTypedOrder(t.logs.cell(cell, logs.reference))}</p>`;
  }

  #open(place: Place | undefined): void {
    this.#opened = place;
    this.#hovered = undefined;
    this.#context.invalidate();
  }

  /** Returns whether the event is a tap on a server. A double click makes one move. */
  #tap(event: MouseEvent | KeyboardEvent): boolean {
    const { run, moves } = this.#context.store;
    const id = Number((event.target as Element).closest<SVGElement>('[data-server]')?.dataset.server);
    const server = this.#takesTaps && run?.frame().servers[id - 1];
    if (server && !isRepeatedClick(event)) moves?.tap(server);
    return Boolean(server);
  }

  #placeOf({ clientX, clientY }: MouseEvent): Place | undefined {
    const { left, top, width } = (this.#context.root.querySelector('svg') as Element).getBoundingClientRect();
    const step = this.#shown?.step.layout;
    const scale = Number(step?.plan.view.width) / width;
    return step && placeAt(step, (clientX - left) * scale, (clientY - top) * scale);
  }

  readonly #onClick = (event: MouseEvent): void => {
    if (this.#tap(event)) return;
    const place = this.#placeOf(event);
    // Keeps a click on an entry from the figure, where a click toggles playback if it has no controls.
    if (place) event.stopPropagation();
    this.#open(isSame(place, this.#opened) ? undefined : place);
  };

  readonly #onPointer = (event: PointerEvent): void => {
    const place = event.type === 'pointermove' && event.pointerType !== 'touch' ? this.#placeOf(event) : undefined;
    if (isSame(place, this.#hovered)) return;
    this.#hovered = place;
    this.#context.invalidate();
  };

  readonly #onKey = (event: KeyboardEvent): void => {
    const step = this.#shown?.step.layout;
    if (!step || isComposing(event) || hasModifier(event)) return;
    const { key } = event;
    const { root } = this.#context;
    const place = event.target === event.currentTarget ? placeAfterKey(step, this.#opened, key) : undefined;
    if (place || key === 'Escape') this.#open(place);
    if (place) root.scrollTop = inPixels(step.rows.yOf(place.server), step.plan.view) - root.clientHeight / 2;
    if (place || ((key === 'Enter' || key === ' ') && this.#tap(event))) event.preventDefault();
  };
}

const hasChanged = (before: Record<string, unknown>, now: Record<string, unknown>): boolean =>
  Object.keys(now).some((name) => now[name] !== before[name]);

const isSame = (a: Place | undefined, b: Place | undefined): boolean =>
  a?.server === b?.server && a?.index === b?.index;

const sizeOf = ({ root, store }: PanelContext<CoreStrings>): RowsSize => ({
  width: root.clientWidth,
  height: root.clientHeight,
  palette: THEME,
  measure: measureInPost(root),
  isPicture: store.surface.paintsRowsAsPicture,
});
