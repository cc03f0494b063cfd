import { html, nothing, render, type TemplateResult } from 'lit';
import { type Highlight, NO_HIGHLIGHT, reveals, targetsOf } from '../../scenario/presentation/highlight.js';
import { type Cell, cellsOf, type LogState, MARKS, revealedMarks } from '../../scenario/presentation/log-cells.js';
import { looksOf } from '../../ui/log-keys.js';
import { adopt } from '../../ui/sheet.js';
import { View, type ViewHost } from '../../ui/view.js';
import { clampTo, type Extent, isDense, type Span, travelOf } from './axis.js';
import { FONT_PX, type Head, headOf } from './columns.js';
import { headerOf, jumpsOf, type Moves, whyNotButton } from './controls.js';
import { CellCursor, detailOf, type Place } from './cursor.js';
import type { Grid } from './grid.js';
import { innerSize } from './inner-size.js';
import { fitLegend, hasLegend, legendOf } from './legend.js';
import { LogWindow } from './window.js';

/** With more servers than this, the rows are lower. */
const MANY_SERVERS = 5;

/** How the logs are shown, whatever they contain. */
export interface LogsLook {
  highlight: Highlight;
  /** A figure: the rows fit its height, and there are no controls. */
  compact: boolean;
  /** Each row ends with its server's role. */
  hasNotes: boolean;
  /** A lesson: a line below the logs explains every look in them. */
  hasKeys: boolean;
  /** What the servers are called, from server 1 on. */
  names: readonly string[];
  /** The lines above the logs: client requests, and the values that they have led to. */
  requests: readonly TemplateResult[];
}

/** A way to divide the view into columns: `fitted.ts` or `even/even-logs.ts`. */
export interface Layout {
  /** Chooses the columns, and places the view's window. `newest` is the last index of the reference log. */
  place(view: LogsView, extent: Extent, newest: number): void;
  /** Takes note of what is in the window. Returns whether `place` must be asked again. */
  measure?(state: LogState): boolean;
  /** `state` has the window's entries, and `read` gives any others. */
  draw(view: LogsView, state: LogState, read: (span: Span) => LogState): LogsContent;
}

export interface LogsContent {
  grid: Grid;
  /** How far the scrollbar moves for each index. */
  columnPx: number;
  /** Draws `grid`, again whenever the cursor has moved. */
  table(grid: Grid): TemplateResult;
  below?: TemplateResult;
  /** Whether a plain wheel moves the window. */
  takesWheel?: boolean;
}

/** What a layout has to fill. */
interface Room {
  /** The size of the text, as a multiple of `FONT_PX`. The widths are for a scale of 1. */
  scale: number;
  widthPx: number;
  heightPx: number;
  head: Head;
}

/** The logs of all servers, aligned by index. Only the visible indexes are read and drawn. */
export class LogsView extends View {
  /** Whether Details is open. */
  isDetailed = false;
  look: LogsLook = {
    highlight: NO_HIGHLIGHT,
    compact: false,
    hasNotes: false,
    hasKeys: false,
    names: [],
    requests: [],
  };
  room: Room = { scale: 1, widthPx: 0, heightPx: 0, head: { px: 0, names: [] } };
  readonly window = new LogWindow();
  readonly cursor = new CellCursor(this.root, {
    shown: () =>
      this.#drawing && { state: this.#drawing.grid.state, span: this.window.span, first: this.window.axis.first },
    onChange: () => this.#say(''),
    onStep: (to) => this.goTo(to, false),
    onEnter: ({ server }) => this.emit('select', { kind: 'server', id: server }),
  });
  readonly #onMove: () => void;
  readonly #resize: ResizeObserver;
  #size = { width: 0, height: 0 };
  #drawing: LogsContent | undefined;
  #remark = '';

  /** `onMove` must call `show`. It is called when another part of the logs has to be drawn. */
  constructor(host: ViewHost, onMove: () => void) {
    super(host);
    this.#onMove = onMove;
    this.#resize = new ResizeObserver(([entry]) => {
      const width = Math.floor(entry?.contentRect.width ?? 0);
      const height = Math.floor(entry?.contentRect.height ?? 0);
      if (width === this.#size.width && height === this.#size.height) return;
      this.#size = { width, height };
      this.window.maxVisible = Infinity;
      onMove();
    });
    this.#resize.observe(this.root);
  }

  /** Forgets where the user was: what comes next is another cluster. */
  reset(): void {
    this.window.follows = true;
    this.cursor.clear();
    this.#remark = '';
  }

  /** Returns whether anything has changed. */
  setLook(look: LogsLook): boolean {
    const { highlight, compact, hasNotes, requests } = this.look;
    this.look = look;
    if (look.highlight !== highlight) this.window.repin();
    return (
      look.highlight !== highlight ||
      look.compact !== compact ||
      look.hasNotes !== hasNotes ||
      JSON.stringify(look.requests) !== JSON.stringify(requests)
    );
  }

  /**
   * Reads and draws the indexes that `layout` chooses. Returns false if the view is not displayed.
   * `compacted` is the end of the latest snapshot, and `newest` the last index of the reference log.
   */
  show(
    layout: Layout,
    { extent, compacted, newest }: { extent: Extent; compacted: number; newest: number },
    read: (span: Span) => LogState,
  ): boolean {
    // The first drawing comes before the observer reports a size.
    if (this.#size.width === 0) this.#size = innerSize(this.root);
    if (this.#size.width === 0) return false;
    const { root, window, look } = this;
    const meant = targetsOf(look.highlight, 'entries');
    const isSnapshotMeant = meant.length === 0 && compacted > 0 && reveals(look.highlight, 'snapshot');
    window.pin(isSnapshotMeant ? [{ first: compacted, last: compacted }] : meant);
    root.classList.toggle('compact', look.compact);
    this.#measureRoom();
    let state: LogState;
    do {
      layout.place(this, extent, newest);
      state = read(window.span);
    } while (layout.measure?.(state));

    root.classList.toggle('even', window.hasOverviews);
    root.part.toggle('dense-logs', isDense(state, window.hasOverviews));
    root.classList.toggle('many', state.rows.length > MANY_SERVERS);
    this.#setCount('rows', state.rows.length);
    this.#setCount('requests', look.requests.length);
    this.#drawing = layout.draw(this, state, read);
    window.columnPx = this.#drawing.columnPx;
    const reached = this.cursor.keepFocus(() => this.#draw());
    if (look.hasKeys) fitLegend(root);
    // Scrolls the focused row into view. The window already has its column, but the rows may overflow.
    reached?.closest('tr')?.scrollIntoView({ block: 'nearest' });
    window.placeScrollbar(root.querySelector('.log-scroller') as Element);
    return true;
  }

  /** The cells of some indexes, with one line of text and no notes. */
  gridOf(state: LogState, span = this.window.span): Grid {
    const { highlight, compact } = this.look;
    const { head, scale, widthPx } = this.room;
    const { axis } = this.window;
    return {
      ...span,
      t: this.t,
      state,
      rows: state.rows,
      cells: state.rows.map((row) => cellsOf(row, state.reference, span)),
      marks: this.isDetailed ? MARKS : revealedMarks(highlight),
      axis,
      head,
      scale,
      roomPx: ((widthPx - head.px - 1) * span.count) / axis.visible,
      highlight,
      compact,
      hasNotes: false,
      lines: 1,
      stop: this.cursor.stop(state, span),
      current: null,
    };
  }

  /** Moves the window and the focus to a cell. */
  goTo({ server, index }: Place, isJump = true): void {
    this.cursor.moveTo({ server, index: this.window.goTo(index, isJump) });
    this.#remark = '';
    this.#onMove();
  }

  /** Moves the window to an index, without the focus. */
  centre(index: number): void {
    this.window.centre(index);
    this.cursor.clear();
    this.#onMove();
  }

  dispose(): void {
    this.#resize.disconnect();
  }

  #measureRoom(): void {
    const { names, compact, hasNotes } = this.look;
    const scale = compact ? 1 : Number.parseFloat(getComputedStyle(this.root).fontSize) / FONT_PX || 1;
    const widthPx = this.#size.width / scale;
    this.room = { scale, widthPx, heightPx: this.#size.height, head: headOf(names, widthPx, !compact || hasNotes) };
  }

  /** Tells logs.css how many rows or requests share the height. The element uses no style attributes. */
  #setCount(name: 'rows' | 'requests', count: number): void {
    adopt(this.root, `.log-view[data-${name}="${count}"] { --${name}: ${count}; }`);
    this.root.dataset[name] = String(count);
  }

  #draw(): void {
    if (!this.#drawing) return;
    const { t, root, look, window, cursor, isDetailed } = this;
    const { grid, table, below, takesWheel } = this.#drawing;
    const { state, axis } = grid;
    const seen = cursor.hover ?? (isDetailed ? cursor.focus : cursor.held);
    const stop = cursor.stop(state, grid);
    const showsLegend = hasLegend(grid, look);
    root.dataset.lines = String(grid.lines);
    root.classList.toggle('lettered', look.hasNotes && !grid.hasNotes);
    root.classList.toggle('has-legend', showsLegend);
    render(
      html`
        ${look.compact ? nothing : headerOf(t, isDetailed, this.#toggleDetails)}
        ${look.requests}
        <div @pointerleave=${cursor.onPointer}>
          <div class="log-scroller${window.cutsPinned ? ' highlight-cut' : ''}" @scroll=${this.#onScroll} @wheel=${takesWheel ? onWheel : nothing}>
            <div class="log-extent">
              <svg class="log-spacer" aria-hidden="true" width=${travelOf(axis, window.columnPx) + this.#size.width} height="1"></svg>
              <div class="log-stage" @pointermove=${cursor.onPointer} @focusin=${cursor.onFocus} @keydown=${cursor.onKey} @click=${cursor.onClick}>
                ${table({ ...grid, stop, current: seen?.index ?? null })}
              </div>
            </div>
          </div>
          ${below}${this.#detail(grid, seen)}
        </div>
        <p class="visually-hidden" role="status">${this.#remark}</p>
        ${isDetailed ? jumpsOf(t, state, axis, this.#movesFrom(stop)) : nothing}${showsLegend ? legendOf(grid, look, isDetailed) : nothing}
      `,
      root,
    );
  }

  #detail({ state, cells }: Grid, seen: Place | null): TemplateResult | typeof nothing {
    if (this.#remark) return html`<div class="log-detail"><p><span class="log-remark">${this.#remark}</span></p></div>`;
    const whyNot = (cell: Cell) =>
      !this.look.compact && cell.kind === 'entry' && cell.conflict === null && looksOf(cell).includes('pending')
        ? whyNotButton(this.t, () => this.emit('why', null))
        : nothing;
    return detailOf(this.t, state, seen, cells[state.rows.findIndex(({ id }) => id === seen?.server)], whyNot);
  }

  #say(remark: string): void {
    this.#remark = remark;
    this.#draw();
  }

  #movesFrom(stop: Place): Moves {
    return {
      jump: (index, server = stop.server) => this.goTo({ server, index }),
      scrollToEnd: () => this.window.goToEnd(),
      remark: (text) => this.#say(text),
    };
  }

  readonly #toggleDetails = (): void => {
    this.isDetailed = !this.isDetailed;
    this.#onMove();
  };

  readonly #onScroll = ({ currentTarget }: Event): void => {
    const { window, cursor } = this;
    if (!window.readScrollbar(currentTarget as Element)) return;
    cursor.hover = null;
    // Moves the focus into the new window, or its cell would show another entry.
    cursor.focus &&= { ...cursor.focus, index: clampTo(window.span, cursor.focus.index) };
    this.#onMove();
  };
}

/** Scrolls the logs sideways for a vertical wheel. With Ctrl the wheel zooms the page, and a horizontal one scrolls by itself. */
function onWheel({ ctrlKey, deltaX, deltaY, currentTarget }: WheelEvent): void {
  if (!ctrlKey && Math.abs(deltaY) > Math.abs(deltaX)) (currentTarget as Element).scrollLeft += deltaY;
}
