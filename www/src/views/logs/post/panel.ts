// The logs of a figure in a post: keeps their layout, and lets the reader scroll to the columns that are out of view.

import { html, nothing, render } from 'lit';
import { drawnServers, readMembership } from '../../../analysis/cluster/membership.js';
import type { Run } from '../../../engine/run.js';
import type { CoreStrings } from '../../../i18n/index.js';
import { reveals } from '../../../scenario/presentation/highlight.js';
import { endOf, type Story } from '../../../scenario/presentation/story.js';
import { type Measure, measureInPost } from '../../../ui/graphics/measure.js';
import type { PanelContext, RunPanel } from '../../../ui/panel.js';
import { hasModifier, isComposing } from '../../../util/key-event.js';
import { LogHistory } from '../../shared/logs/log-history.js';
import { logsKey } from '../../shared/logs/read.js';
import { contextAt, type StepContext } from '../../shared/logs/step-context.js';
import { contains, isDense, type Span } from '../axis.js';
import { CellCursor, detailOf, type Place } from '../cursor.js';
import { innerSize } from '../inner-size.js';
import { fitLogs } from './fit.js';
import { placeLegend } from './legend.js';
import { needsAt } from './needs.js';
import {
  cellPxOf,
  firstUpTo,
  LEGEND_LINE_PX,
  LEGEND_LINES,
  type LogsLayout,
  layOutLogs,
  windowFor,
  windowFrom,
} from './plan.js';
import { type DrawnLogs, logsAt } from './step.js';
import { readStoryLogs, type StoryLogs, standingMarks } from './story-logs.js';
import { legendItem, tableOf } from './table.js';

/** How far the logs are scrolled for each column. */
const SCROLL_PX = 40;

export const mount = (context: PanelContext<CoreStrings>): RunPanel => new PostLogs(context);

class PostLogs implements RunPanel {
  readonly #context: PanelContext<CoreStrings>;
  readonly #resize = new ResizeObserver(() => this.#onResize());
  #size: { width: number; height: number; measure: Measure } | undefined;
  #history: { run: Run; of: unknown; history: LogHistory } | undefined;
  #read: { inputs: unknown[]; logs: StoryLogs } | undefined;
  #planned: { inputs: unknown[]; layout: LogsLayout } | undefined;
  /** What is drawn, and all that it depends on. */
  #shown: { inputs: unknown[]; layout: LogsLayout; logs: DrawnLogs; span: Span; end: number } | undefined;
  /** The first index, once the reader has chosen it. That lasts until the next caption, move or highlight. */
  #chosen: { first: number; at: unknown[] } | undefined;
  #moment: unknown[] = [];
  readonly #cursor: CellCursor;
  #showsLegend = false;

  constructor(context: PanelContext<CoreStrings>) {
    this.#context = context;
    this.#cursor = new CellCursor(context.root, {
      shown: () =>
        this.#shown && { state: this.#shown.logs.state, span: this.#shown.span, first: this.#shown.layout.story.first },
      onChange: this.#redraw,
      onStep: (to) => this.#stepTo(to),
    });
    context.root.classList.add('post-logs');
    this.#resize.observe(context.root, { box: 'border-box' });
    document.fonts.addEventListener('loadingdone', this.#remeasure);
  }

  readonly #remeasure = (): void => {
    this.#size = undefined;
    this.#context.invalidate();
  };

  /** Draws before the browser paints the new size. That may add or remove a scrollbar, so the next frame measures again. */
  #onResize(): void {
    const { run } = this.#context.store;
    this.#size = undefined;
    if (run) this.update(run);
    this.#remeasure();
  }

  readonly figure = (): Element | null => (this.#shown ? this.#context.root : null);

  readonly dispose = (): void => {
    this.#resize.disconnect();
    document.fonts.removeEventListener('loadingdone', this.#remeasure);
  };

  readonly update = (run: Run): void => {
    const { store, root, t } = this.#context;
    const frame = run.frame();
    const { highlight } = store.state;
    const context = contextAt(store.story, frame.header, highlight, t);
    const { given, caption, since } = context;
    const key = logsKey(frame);
    this.#size ??= sizeOf(root);
    if (!this.#size) return;
    if (run !== this.#history?.run || given !== this.#history.of)
      this.#history = { run, of: given, history: new LogHistory(run, given?.events) };
    const { history } = this.#history;
    this.#moment = [run, caption, store.moves?.count, highlight];
    if (this.#chosen && !isSame(this.#chosen.at, this.#moment)) this.#chosen = undefined;
    const first = this.#chosen?.first;
    const { focus, held } = this.#cursor;
    const inputs = [...this.#moment, key, since, history.update(), store.story, this.#size, first, focus];
    if (!this.#shown || !isSame(inputs, this.#shown.inputs)) {
      const ofStory = this.#layOut(run, context);
      const needs = needsAt(ofStory.story, run, history, context);
      const { end } = needs;
      let { layout, span } = fitLogs(ofStory, needs, store.moves?.count ? Infinity : frame.header.step, t);
      if (first !== undefined) span = windowFrom(layout, first, end);
      else if (held) span = windowFor(layout, [held.index], span.first, end);
      this.#shown = { inputs, layout, span, end, logs: logsAt(layout, run, history, context, span) };
      this.#draw();
    }
  };

  /** The layout of the author's story. */
  #layOut(run: Run, context: StepContext): LogsLayout {
    const { store, hasRing } = this.#context;
    const frame = run.frame();
    const known = store.playback?.known;
    // The story is used only if the run has its steps. A run that plays plainly, or on a new branch, may not have them.
    const isRecorded = (story: Story) =>
      story.branch === frame.header.branch && endOf(story).step <= frame.header.headStep;
    const story = !store.moves?.count && known && isRecorded(known) ? known : null;
    const names = frame.servers.map(({ id }) => context.t.serverName(id)).join();
    const source = [run, story, standingMarks(run, story, context.highlight).join(), names];
    if (!this.#read || !(store.moves?.count || isSame(source, this.#read.inputs))) {
      const read = readStoryLogs(run, story, context);
      // Without a story, the later roles are unknown, so room is kept for a long one.
      const longest = story ? [] : [context.t.logs.roleInTerm(context.t.cluster.oldLeader, 10)];
      this.#read = { inputs: source, logs: { ...read, roles: new Set([...read.roles, ...longest]) } };
    }
    const { logs } = this.#read;
    const { measure, ...size } = this.#size as NonNullable<ReturnType<typeof sizeOf>>;
    const drawn = store.moves?.changesMembership ? frame.servers : drawnServers(frame, readMembership(run));
    const rows = Math.max(logs.rows, drawn.length);
    const showsRoles = !hasRing.value;
    const inputs = [logs, this.#size, rows, showsRoles];
    if (!this.#planned || !isSame(inputs, this.#planned.inputs))
      this.#planned = { inputs, layout: layOutLogs(logs, { ...size, rows, showsRoles }, measure) };
    return this.#planned.layout;
  }

  #draw(): void {
    this.#cursor.keepFocus(() => this.#render());
  }

  /** Draws after the present event, which a drawing may have caused. */
  readonly #redraw = (): void => queueMicrotask(() => this.#draw());

  #render(): void {
    if (!this.#shown) return;
    const { store, root, t } = this.#context;
    const { layout, logs, span, end } = this.#shown;
    const { rows, rowPx, legendLines, width, story } = layout;
    const cursor = this.#cursor;
    const seen = cursor.hover ?? cursor.held;
    const seenCells = logs.rows.find(({ row }) => row.id === seen?.server)?.cells.map(({ cell }) => cell);
    root.part.toggle('dense-logs', isDense(logs.state));
    root.style.setProperty('--rows', String(rows));
    const { items, more, isWhole } = placeLegend(logs.legend, layout, legendLines);
    const toggle = () => this.#showLegend(!this.#showsLegend);
    const heading = !isWhole
      ? html`<button type="button" class="log-heading" aria-expanded=${this.#showsLegend} title=${t.logs.postKey.show} @click=${toggle} @blur=${() => this.#showLegend(false)}>${t.logs.title}</button>`
      : html`<span class="log-heading">${t.logs.title}</span>`;
    const at = ({ x, line }: { x: number; line: number }) => `left: ${x}px; top: ${line * LEGEND_LINE_PX}px`;
    const highlightsCommit = reveals(store.state.highlight, 'commit');
    const travelPx = (firstUpTo(layout, end, end) - story.first) * SCROLL_PX;
    render(
      html`<div .style=${`--log-row: ${rowPx}px; --row-gap: ${rowPx - cellPxOf(layout)}px; --legend: ${Math.min(legendLines, LEGEND_LINES) * LEGEND_LINE_PX}px`} @pointerleave=${cursor.onPointer} @keydown=${this.#onKey} @click=${this.#onClick}>
        <div class="log-scroller" @scroll=${this.#onScroll}>
          <div .style=${`inline-size: ${width + travelPx}px`}>
            <div class="log-stage" .style=${`inline-size: ${width}px`} @pointermove=${cursor.onPointer} @focusin=${cursor.onFocus} @focusout=${this.#redraw}>
              ${tableOf({ t, layout, logs, end, stop: cursor.stop(logs.state, span), highlightsCommit, heading })}
            </div>
          </div>
        </div>
        <p class="log-legend">${items.map((item) => legendItem(item, at(item)))}${more && html`<span class="log-more" aria-hidden="true" title=${t.logs.postKey.show} .style=${at(more)} @mousedown=${(event: Event) => event.preventDefault()} @click=${toggle}>…</span>`}</p>
        ${!isWhole && this.#showsLegend ? html`<p class="whole-legend" @click=${toggle}>${logs.legend.map((item) => legendItem(item))}</p>` : nothing}
        ${detailOf(t, logs.state, seen, seenCells)}
      </div>`,
      root,
    );
    const scroller = root.querySelector('.log-scroller') as Element;
    if (this.#firstAt(scroller) !== span.first) scroller.scrollLeft = (span.first - story.first) * SCROLL_PX;
  }

  #showLegend(isShown: boolean): void {
    if (isShown === this.#showsLegend) return;
    this.#showsLegend = isShown;
    if (isShown) this.#context.root.querySelector<HTMLElement>('button.log-heading')?.focus({ preventScroll: true });
    this.#redraw();
  }

  #firstAt(scroller: Element): number {
    return (this.#shown?.layout.story.first ?? 1) + Math.round(scroller.scrollLeft / SCROLL_PX);
  }

  #moveTo(first: number): void {
    this.#chosen = { first, at: this.#moment };
    this.#cursor.hover = null;
    const { run } = this.#context.store;
    if (run) this.update(run);
  }

  readonly #onScroll = ({ target }: Event): void => {
    const first = this.#firstAt(target as Element);
    if (first !== this.#shown?.span.first) this.#moveTo(first);
  };

  #stepTo(to: Place): void {
    if (!this.#shown) return;
    const { layout, span, end } = this.#shown;
    const index = Math.max(layout.story.first, Math.min(to.index, end));
    this.#cursor.moveTo({ ...to, index });
    this.#moveTo(contains(span, index) ? span.first : windowFor(layout, [index], span.first, end).first);
  }

  readonly #onKey = (event: KeyboardEvent): void => {
    if (event.key === 'Escape' && !isComposing(event) && !hasModifier(event)) this.#showLegend(false);
    this.#cursor.onKey(event);
  };

  readonly #onClick = (event: Event): void => {
    const target = event.target as HTMLElement;
    const { side } = target.dataset;
    // Keeps clicks on these controls from the figure, where a click toggles playback if it has no controls.
    if (side || target.closest('button.log-heading, .log-more, .whole-legend')) event.stopPropagation();
    if (side && this.#shown) {
      const { layout, span, end } = this.#shown;
      this.#moveTo(side === 'after' ? span.first + span.count : firstUpTo(layout, span.first - 1, end));
    } else this.#cursor.onClick(event);
  };
}

const isSame = (a: readonly unknown[], b: readonly unknown[]): boolean => a.every((one, i) => one === b[i]);

/** The size of the view and its text measure, or undefined while it is not displayed. */
function sizeOf(root: HTMLElement) {
  const size = innerSize(root);
  return size.width > 0 ? { ...size, measure: measureInPost(root) } : undefined;
}
