// The keyboard and the pointer in a table of logs, in a post and everywhere else.

import { html, nothing, type TemplateResult } from 'lit';
import type { CoreStrings } from '../../i18n/index.js';
import type { Cell, LogState } from '../../scenario/presentation/log-cells.js';
import { dispatch } from '../../ui/view.js';
import { hasModifier, isComposing } from '../../util/key-event.js';
import { clampTo, type Span } from './axis.js';

/** A cell, by its server and one of its indexes. */
export interface Place {
  server: number;
  index: number;
}

/** What a table shows. */
export interface Shown {
  state: LogState;
  /** The indexes that have cells. */
  span: Span;
  /** The first index that can be reached. */
  first: number;
}

export interface CursorHost {
  shown(): Shown | undefined;
  /** The focus or the pointer has come to a cell that is already drawn. */
  onChange(): void;
  /** A key asks for a cell, which may be out of view or beyond the logs. */
  onStep(to: Place): void;
  onEnter?(at: Place): void;
}

/** Tracks the cell that the keyboard is at, and the one under the pointer. */
export class CellCursor {
  focus: Place | null = null;
  hover: Place | null = null;
  /** A click or a tap has put the focus where it is. */
  isClicked = false;
  #wantsFocus = false;
  readonly #root: HTMLElement;
  readonly #host: CursorHost;

  constructor(root: HTMLElement, host: CursorHost) {
    this.#root = root;
    this.#host = host;
  }

  /** `focus`, while a cell has the browser's focus. */
  get held(): Place | null {
    return this.#root.querySelector('td:focus') ? this.focus : null;
  }

  /** The one cell that Tab reaches: where the keyboard was, or the end of the log that the others are compared with. */
  stop({ rows, reference }: LogState, span: Span): Place {
    const row = rows.find(({ id }) => id === (this.focus?.server ?? reference.id)) ?? rows[0];
    return { server: row?.id ?? 1, index: clampTo(span, this.focus?.index ?? row?.lastIndex ?? 1) };
  }

  clear(): void {
    this.focus = null;
    this.hover = null;
  }

  /** The cell gets the browser's focus in the next `keepFocus`. */
  moveTo(place: Place): void {
    this.clear();
    this.focus = place;
    this.isClicked = false;
    this.#wantsFocus = true;
  }

  /** Calls `draw`, which may replace the focused cell, and restores the focus. Returns the cell if `moveTo` has brought it there. */
  keepFocus(draw: () => void): HTMLElement | undefined {
    const wasHeld = this.held !== null;
    draw();
    const isAsked = this.#wantsFocus;
    this.#wantsFocus = false;
    const cell = isAsked || wasHeld ? this.#root.querySelector<HTMLElement>('td[tabindex="0"]:not(:focus)') : null;
    cell?.focus({ preventScroll: true });
    return cell && isAsked ? cell : undefined;
  }

  readonly onKey = (event: KeyboardEvent): void => {
    const shown = this.#host.shown();
    if (!shown || isComposing(event) || hasModifier(event) || !(event.target instanceof HTMLTableCellElement)) return;
    const at = this.stop(shown.state, shown.span);
    const to = placeAfterKey(event, at, shown);
    if (to || event.key === 'Enter') event.preventDefault();
    if (to) this.#host.onStep(to);
    if (event.key !== 'Enter') return;
    this.#host.onEnter?.(at);
    dispatch(this.#root, 'focus', { kind: 'entry', ...at });
  };

  readonly onFocus = ({ target }: Event): void => {
    const at = cellOf(target);
    if (!at) return;
    const { focus } = this;
    if (focus?.server !== at.server || focus.index < at.index || focus.index > at.last) {
      this.focus = { server: at.server, index: at.index };
      this.isClicked = false;
    }
    this.#host.onChange();
  };

  /** Reacts to pointer movement only, so content that moves under a stationary pointer does not count as hovered. */
  readonly onPointer = ({ type, target }: Event): void => {
    const at = type === 'pointerleave' ? null : cellOf(target);
    if (at?.server === this.hover?.server && at?.index === this.hover?.index) return;
    this.hover = at;
    this.#host.onChange();
  };

  readonly onClick = (event: Event): void => {
    const who = (event.target as Element).closest<HTMLElement>('[data-who]')?.dataset.who;
    if (who) dispatch(this.#root, 'select', { kind: 'server', id: Number(who) });
    const at = cellOf(event.target);
    if (!at) return;
    // The cell may still have the focus from when it showed another entry.
    this.onFocus(event);
    this.isClicked = true;
    dispatch(this.#root, 'focus', { kind: 'entry', ...at });
  };
}

/** Everything about the cell at a place, in words. `cells` are those of its row, and `more` may add a control. */
export function detailOf(
  t: CoreStrings,
  { reference }: LogState,
  at: Place | null,
  cells: readonly Cell[] = [],
  more?: (cell: Cell) => TemplateResult | typeof nothing,
): TemplateResult | typeof nothing {
  const cell = at && cells.find(({ first, last }) => first <= at.index && at.index <= last);
  if (!cell) return nothing;
  return html`<div class="log-detail"><p><b>${t.logs.place(at.server, cell.first, cell.last)}</b> ${t.logs.cell(cell, reference)}</p>${more?.(cell)}</div>`;
}

/** The cell that an event came from. */
function cellOf(target: EventTarget | null): (Place & { last: number }) | null {
  const cell = target instanceof Element ? target.closest<HTMLElement>('[data-at]') : null;
  const [server = 0, index = 0, last = 0] = (cell?.dataset.at ?? '').split(':').map(Number);
  return cell ? { server, index, last } : null;
}

/** The cell that a key moves to, if it moves the focus. A page is as long as the window, so that paging skips no entry. */
function placeAfterKey({ key, shiftKey }: KeyboardEvent, { server, index }: Place, shown: Shown): Place | undefined {
  const { rows } = shown.state;
  const at = rows.findIndex(({ id }) => id === server);
  const by = shiftKey ? 10 : 1;
  const places: Record<string, Place> = {
    ArrowLeft: { server, index: index - by },
    // A snapshot is one cell, however much it stands for.
    ArrowRight: { server, index: Math.max(index, rows[at]?.log.lastDiscardedIndex ?? 0) + by },
    ArrowUp: { server: rows[at - 1]?.id ?? server, index },
    ArrowDown: { server: rows[at + 1]?.id ?? server, index },
    PageUp: { server, index: index - shown.span.count },
    PageDown: { server, index: index + shown.span.count },
    Home: { server, index: shown.first },
    End: { server, index: Math.max(1, ...rows.map(({ lastIndex }) => lastIndex)) },
  };
  return places[key];
}
