// The logs of the application: equal columns that follow the newest entry, an overview of the rest, and a line of mentions.

import { drawnServers } from '../../../analysis/cluster/membership.js';
import type { Run } from '../../../engine/run.js';
import type { Strings } from '../../../i18n/index.js';
import type { LogRow, LogState } from '../../../scenario/presentation/log-cells.js';
import { type Measure, measureIn } from '../../../ui/graphics/measure.js';
import type { PanelContext } from '../../../ui/panel.js';
import { adopt } from '../../../ui/sheet.js';
import type { LogHistory } from '../../shared/logs/log-history.js';
import { contains, type Extent, lastOf, type Span } from '../axis.js';
import type { Layout, LogsContent, LogsView } from '../logs.js';
import css from './even.css?inline';
import { drawMentions } from './mention-line.js';
import { mentionsBeside, namedEntries, unsettledEntries } from './mentions.js';
import { ColumnSizer } from './sizing.js';
import { drawOverview, drawTable } from './table.js';
import { estimate, type LineCount } from './wrap.js';

/** The part of the window's height that sandbox.css gives the logs. */
const MAX_HEIGHT_SHARE = 0.46;
/** A row of two lines, and what the panel needs besides its rows. */
const TALL_ROW_PX = 26;
const BESIDES_ROWS_PX = 84;
/** How `--raft-font` begins in app/base.css. */
const SITE_FONT = 'Inter,';

/** The even columns of one run. */
export class EvenLogs implements Layout {
  readonly #context: PanelContext<Strings>;
  readonly #run: Run;
  readonly #history: LogHistory;
  readonly #sizer = new ColumnSizer();
  #hasSpareHeight = false;
  #lineCount: LineCount = 1;
  /** The font that `#measure` measures in, and whether it had been loaded. */
  #font = '';
  #measure: Measure = estimate;

  constructor(context: PanelContext<Strings>, run: Run, history: LogHistory) {
    this.#context = context;
    this.#run = run;
    this.#history = history;
    adopt(context.root, css);
    this.#setLineCount(1);
  }

  /** What the drawing depends on, besides the logs. */
  key(): string {
    return JSON.stringify(namedEntries(this.#context.store, this.#run, this.#history));
  }

  place(view: LogsView, { first, last }: Extent, newest: number): void {
    const { window, cursor } = view;
    // What the keyboard is at stays in view. A clicked entry may leave, because the line below the logs names it.
    const held = cursor.isClicked ? undefined : cursor.held?.index;
    const isFollowing = window.follows && held === undefined && window.pinned.length === 0;
    // The columns end with an entry, and keep the reference log's end in view, even if an old leader's log is longer.
    const axis = { first, last: last - 1, visible: this.#columns(view, isFollowing ? newest : null, last - first) };
    window.place({ axis, followed: newest, hasOverviews: true }, held);
    // Follows the newest entry again if it has come back into the window, as after a seek.
    window.resume();
    if (cursor.isClicked && cursor.focus && !contains(window.span, cursor.focus.index)) cursor.focus = null;
  }

  /** How many columns fit. This also gives the rows their height. `followed` is null if the window has left the newest entry. */
  #columns(view: LogsView, followed: number | null, entries: number): number {
    const { scale } = view.room;
    const rows = drawnServers(this.#run.frame()).length;
    const fitsTallRows = (TALL_ROW_PX * rows + BESIDES_ROWS_PX) * scale <= MAX_HEIGHT_SHARE * innerHeight;
    const style = getComputedStyle(this.#context.root);
    this.#setFont(style.fontFamily);
    const isBesideCluster = style.getPropertyValue('--_beside-cluster') !== '';
    this.#hasSpareHeight = fitsTallRows && isBesideCluster;
    const room = { widthPx: sharedPx(view), hasSpareHeight: this.#hasSpareHeight };
    if (followed !== null) this.#sizer.forget(followed, room);
    const { columns, lineCount } = this.#sizer.fit(room, entries);
    this.#setLineCount(lineCount);
    return columns;
  }

  /** Measures the labels in view. Returns whether they may have changed the columns, and with them the window. */
  measure(state: LogState): boolean {
    return this.#sizer.measure(state, this.#measure);
  }

  draw(view: LogsView, state: LogState, readLogs: (span: Span) => LogState): LogsContent {
    const { t, store } = this.#context;
    const [run, history] = [this.#run, this.#history];
    const grid = view.gridOf(state);
    const { axis } = grid;
    const columnPx = Math.floor(sharedPx(view) / axis.visible);
    const moveTo = (index: number) => view.centre(index);
    const read = memoized(readLogs);

    const before = { first: axis.first, count: grid.first - axis.first };
    const after = { first: lastOf(grid) + 1, count: axis.last - lastOf(grid) };
    const [older, newer] = [before, after].map((span) => drawOverview({ run, read, t, columnPx, moveTo }, grid, span));
    const table = { t, columnPx, lineCount: this.#lineCount, measure: this.#measure, older, newer };

    const mentions = [...namedEntries(store, run, history), ...unsettledEntries(state, run, history)];
    const hasSnapshotInBand = ({ log }: LogRow) =>
      [before, after].some((span) => contains(span, log.lastIncludedIndex));
    return {
      grid,
      columnPx,
      // Elsewhere the wheel scrolls the rows, or the column that they stand in.
      takesWheel: this.#hasSpareHeight && store.surface.ownsPage,
      table: (withCursor) => drawTable(table, withCursor),
      below: drawMentions(
        {
          t,
          history,
          goTo: (server, index) => view.goTo({ server, index }),
          gridAt: (span) => view.gridOf(read(span), span),
        },
        mentionsBeside(grid, mentions),
        state.rows.some(hasSnapshotInBand),
      ),
    };
  }

  /** Chooses how labels are measured. The estimate is made for the site's font. In another, a label gets more room where it needs it. */
  #setFont(family: string): void {
    const font = `${family} ${document.fonts.status}`;
    if (font === this.#font) return;
    this.#font = font;
    const inFont = measureIn(this.#context.root);
    this.#measure = family.startsWith(SITE_FONT) ? estimate : (...text) => Math.max(estimate(...text), inFont(...text));
  }

  /** Sets the lines of a row. The workspace gets a class too, because the cluster's height depends on that of the rows. */
  #setLineCount(lineCount: LineCount): void {
    this.#lineCount = lineCount;
    this.#context.root.classList.toggle('tall-rows', lineCount > 1);
    this.#context.root.closest('.workspace')?.classList.toggle('tall-logs', lineCount > 1);
  }
}

/** The width that the columns share, at a scale of 1. */
const sharedPx = ({ room }: LogsView): number => room.widthPx - room.head.px - 2;

/** Caches the logs by span, because the bands of several rows ask for the same indexes. */
function memoized(read: (span: Span) => LogState): (span: Span) => LogState {
  const states = new Map<string, LogState>();
  return (span) => {
    const key = `${span.first} ${span.count}`;
    const state = states.get(key) ?? read(span);
    states.set(key, state);
    return state;
  };
}
