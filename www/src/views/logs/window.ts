import {
  type Axis,
  centred,
  clampFirst,
  type Extent,
  evenWindow,
  firstAt,
  lastFirst,
  reveal,
  type Span,
  scrollAt,
  travelOf,
} from './axis.js';

/** The columns that a layout has chosen. */
export interface Ruling {
  axis: Axis;
  /** The index that stays in view while the window follows the run. Infinity is the end of the axis. */
  followed: number;
  /** An outer column stands for all indexes beyond it. */
  hasOverviews: boolean;
}

/** Which indexes of the logs are in view, and the scrollbar that moves them. */
export class LogWindow {
  /** The window moves on while the logs grow. */
  follows = true;
  /** Highlighted entries, which stay in view until the user moves away. */
  pinned: readonly Extent[] = [];
  /** How many columns there were when the user moved away, so that a layout can keep their width. */
  maxVisible = Infinity;
  /** How far the scrollbar moves for each index. */
  columnPx = 1;
  #ruling: Ruling = { axis: { first: 1, last: 1, visible: 1 }, followed: Infinity, hasOverviews: false };
  #first = 1;
  #isPinned = true;
  #scrollPx = 0;

  get axis(): Axis {
    return this.#ruling.axis;
  }

  get hasOverviews(): boolean {
    return this.#ruling.hasOverviews;
  }

  /** The indexes that have cells. */
  get span(): Span {
    const { axis, hasOverviews } = this.#ruling;
    return hasOverviews ? evenWindow(axis, this.#first) : { first: this.#first, count: axis.visible };
  }

  get canScroll(): boolean {
    return lastFirst(this.axis) > this.axis.first;
  }

  /** Whether some highlighted entries are out of view. */
  get cutsPinned(): boolean {
    const { axis } = this;
    const { first } = this.span;
    return this.pinned.some(
      (entries) =>
        Math.max(entries.first, axis.first) < Math.min(first, entries.last + 1) ||
        Math.max(entries.first, first + axis.visible) < Math.min(axis.last, entries.last + 1),
    );
  }

  /** Pins entries, unless the user has moved away since the last `repin`. */
  pin(entries: readonly Extent[]): void {
    this.pinned = this.#isPinned ? entries : [];
  }

  repin(): void {
    this.#isPinned = true;
    this.maxVisible = Infinity;
  }

  /** Adapts to new columns. `held` is an index that must stay in view. */
  place(ruling: Ruling, held: number | undefined): void {
    this.#ruling = ruling;
    this.#first = this.follows ? this.#followedFirst : clampFirst(ruling.axis, this.#first);
    for (const { first, last } of this.pinned) {
      this.#reveal(last);
      this.#reveal(first);
    }
    if (held !== undefined) this.#reveal(held);
  }

  /** Follows the run again if the window is where it would then be. */
  resume(): void {
    this.follows ||= this.#first === this.#followedFirst;
  }

  dropColumn(side: 'first' | 'last'): void {
    if (side === 'first') this.#first++;
    this.#ruling = { ...this.#ruling, axis: { ...this.axis, visible: this.axis.visible - 1 } };
  }

  /** Puts an index in the middle. On its way to the end of a longer log, the window stops where it follows the run. */
  centre(index: number): void {
    const isBehind = this.#first < this.#followedFirst;
    this.#moveTo(centred(this.axis, isBehind ? Math.min(index, this.#ruling.followed) : index));
  }

  /** Shows the index nearest to `wanted`, and returns it. A jump puts it in the middle, and a step moves no further than it takes. */
  goTo(wanted: number, isJump: boolean): number {
    const { first, last, visible } = this.axis;
    const index = Math.min(Math.max(wanted, first), Math.max(last, first + visible - 1));
    this.#unpin();
    if (isJump && (index < this.#first || index >= this.#first + visible)) this.#first = centred(this.axis, index);
    else this.#reveal(index);
    this.#moveTo(this.#first);
    return index;
  }

  goToEnd(): void {
    this.#first = lastFirst(this.axis);
  }

  /** Follows the scrollbar. Returns whether the user has moved the window. */
  readScrollbar({ scrollLeft, scrollWidth, clientWidth }: Element): boolean {
    // `placeScrollbar` has moved it.
    if (Math.abs(scrollLeft - this.#scrollPx) < 1) return false;
    // The browser pulls the scrollbar back when the view gets wider. Only the user's scrolling changes what stays in view.
    const isClamped = scrollLeft < this.#scrollPx && scrollLeft >= scrollWidth - clientWidth - 1;
    this.#scrollPx = scrollLeft;
    const first = firstAt(this.axis, scrollLeft, this.columnPx);
    if (isClamped || first === this.#first) return false;
    this.#unpin();
    this.#moveTo(first);
    return true;
  }

  /** Moves the scrollbar to the window, if they differ. */
  placeScrollbar(scroller: Element): void {
    const { axis } = this;
    // When the columns get shorter, the browser reports its clamping late, and that must not count as the user's scrolling.
    const isClamped = this.#scrollPx > travelOf(axis, this.columnPx);
    if (!isClamped && firstAt(axis, this.#scrollPx, this.columnPx) === this.#first) return;
    scroller.scrollLeft = scrollAt(axis, this.#first, this.columnPx);
    this.#scrollPx = scroller.scrollLeft;
  }

  get #followedFirst(): number {
    return centred(this.axis, this.#ruling.followed);
  }

  #moveTo(first: number): void {
    this.#first = first;
    this.follows = first === this.#followedFirst;
  }

  /** Moves as little as gives an index a cell. */
  #reveal(index: number): void {
    const margin = Number(this.#ruling.hasOverviews);
    this.#first = reveal(this.axis, reveal(this.axis, this.#first, index - margin), index + margin);
  }

  #unpin(): void {
    this.#isPinned = false;
    if (this.canScroll) this.maxVisible = this.axis.visible;
  }
}
