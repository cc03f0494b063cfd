import { html, nothing, render } from 'lit';
import { isComposing } from '../../util/key-event.js';

export interface MenuItem {
  /** Its `data-item`. */
  name: string;
  label: string;
  /** Its tooltip. */
  hint?: string;
  /** The shortcut that does the same. */
  key?: string;
  disabled?: boolean;
  run(): void;
}

export interface MenuContent {
  title: string;
  /** Separators go between the groups. */
  groups: readonly (readonly MenuItem[])[];
  /** Further items, and the labels of those that turn the page. On a phone, such a menu lies along the bottom edge. */
  secondPage?: { open: string; back: string; groups: MenuContent['groups'] };
}

export interface MenuOptions {
  /** What the menu is about. It gets the focus back. */
  opener: HTMLElement | SVGElement;
  /** The menu opens beside this rectangle of the viewport, on `side` if there is room. */
  beside: DOMRect;
  side: 'left' | 'right';
  /** The menu stays inside this element. */
  within: Element;
  /** With a pointer no item has the focus at first, so that Space and Enter choose nothing by accident. */
  byKeyboard: boolean;
  /** Called after the menu has closed, with the item that was chosen and has been run. */
  onClose?(chosen: MenuItem | null): void;
}

const GAP = 6;
const PHONE_WIDTH = 480;

/**
 * A popup menu, after the ARIA menu pattern. Up, Down, Home and End move; Enter and Space choose; Escape and Tab close it. Any other
 * key closes it and then acts as a shortcut of the playground.
 */
export class Menu {
  readonly #element = document.createElement('div');
  #open: { content: MenuContent; options: MenuOptions; listeners: AbortController } | null = null;
  /** `null` if the menu has only one page. */
  #page: 'first' | 'second' | null = null;

  constructor(parent: Element) {
    const element = this.#element;
    Object.assign(element, { className: 'menu', role: 'menu', popover: 'manual', tabIndex: -1 });
    element.addEventListener('keydown', this.#onKey);
    element.addEventListener('contextmenu', (event) => event.preventDefault());
    parent.append(element);
  }

  /** `null` while the menu is closed. */
  get opener(): Element | null {
    return this.#open?.options.opener ?? null;
  }

  open(content: MenuContent, options: MenuOptions): void {
    this.close();
    const element = this.#element;
    const listeners = new AbortController();
    this.#open = { content, options, listeners };
    this.#page = content.secondPage ? 'first' : null;
    this.update(content);
    element.showPopover();
    this.#place(options);
    (options.byKeyboard ? this.#items()[0] : element)?.focus({ preventScroll: true });

    // A press on the opener is left to its click, which closes the menu.
    const closeOutside = (event: Event) => {
      const path = event.composedPath();
      if (!path.includes(element) && !path.includes(options.opener)) this.close();
    };
    // The menu is fixed to the viewport, so it closes when what it belongs to scrolls away.
    const parentTop = () => element.parentElement?.getBoundingClientRect().top;
    const top = parentTop();
    const closeIfMoved = () => parentTop() !== top && this.close();
    const listening = { capture: true, passive: true, signal: listeners.signal };
    addEventListener('pointerdown', closeOutside, listening);
    for (const root of [window, element.getRootNode()]) {
      root.addEventListener('focusin', closeOutside, listening);
      root.addEventListener('scroll', closeIfMoved, listening);
    }
    addEventListener('resize', () => this.#place(options), listening);
  }

  /** Redraws the open menu. It keeps the items that it opened with, and disables those that `content` lacks. */
  update(content: MenuContent): void {
    if (!this.#open) return;
    const { title, secondPage } = this.#open.content;
    const isSecond = this.#page === 'second';
    const offered = [...content.groups, ...(content.secondPage?.groups ?? [])].flat();
    const latest = (one: MenuItem) =>
      offered.find(({ name, label }) => name === one.name && label === one.label) ?? { ...one, disabled: true };
    const groups = ((isSecond && secondPage) || this.#open.content).groups.map((group) => group.map(latest));
    const turn = secondPage
      ? html`<hr /><button type="button" role="menuitem" tabindex="-1" data-item="page" @click=${(event: MouseEvent) => this.#turn(content, event.detail === 0)}
          >${isSecond ? secondPage.back : secondPage.open}<span aria-hidden="true">${isSecond ? '‹' : '›'}</span></button>`
      : nothing;
    const item = (one: MenuItem) =>
      html`<button type="button" role="menuitem" tabindex="-1" data-item=${one.name} aria-disabled=${one.disabled ?? false}
        title=${one.hint ?? nothing} aria-keyshortcuts=${one.key || nothing} @click=${() => one.disabled || this.close(one)}
        >${one.label}${one.key ? html`<span class="menu-key" aria-hidden="true">${one.key}</span>` : nothing}</button>`;
    this.#element.ariaLabel = title;
    render(
      html`<div class="menu-title" aria-hidden="true">${title}</div>
        ${groups.map((group, i) => html`${i > 0 ? html`<hr />` : nothing}${group.map(item)}`)}${turn}`,
      this.#element,
    );
  }

  close(chosen: MenuItem | null = null): void {
    if (!this.#open) return;
    const { options, listeners } = this.#open;
    this.#open = null;
    listeners.abort();
    if (this.#element.matches(':focus-within')) options.opener.focus({ preventScroll: true });
    if (this.#element.matches(':popover-open')) this.#element.hidePopover();
    chosen?.run();
    options.onClose?.(chosen);
  }

  #turn(content: MenuContent, byKeyboard: boolean): void {
    this.#page = this.#page === 'first' ? 'second' : 'first';
    this.update(content);
    if (this.#open) this.#place(this.#open.options);
    (byKeyboard ? this.#items()[0] : this.#element)?.focus({ preventScroll: true });
  }

  #items(): HTMLElement[] {
    return [...this.#element.querySelectorAll<HTMLElement>('[role="menuitem"]')];
  }

  #place({ beside, side, within }: MenuOptions): void {
    const { style } = this.#element;
    const frame = within.getBoundingClientRect();
    const left = Math.max(0, frame.left) + GAP;
    const right = Math.min(innerWidth, frame.right) - GAP;
    const top = Math.max(0, frame.top) + GAP;
    const bottom = Math.min(innerHeight, frame.bottom) - GAP;
    style.maxHeight = `${bottom - top}px`;
    const isSheet = this.#page !== null && innerWidth <= PHONE_WIDTH;
    this.#element.classList.toggle('as-sheet', isSheet);
    this.#element.classList.toggle('second-page', this.#page === 'second');
    style.width = isSheet ? `${right - left}px` : '';
    const { width, height } = this.#element.getBoundingClientRect();
    if (isSheet) {
      Object.assign(style, { left: `${left}px`, top: `${bottom - height}px` });
      return;
    }
    const sides = [beside.left - GAP - width, beside.right + GAP];
    if (side === 'right') sides.reverse();
    const x = sides.find((at) => at >= left && at + width <= right);
    // With room on neither side it opens below.
    const y = x === undefined ? beside.bottom + GAP : beside.top - 12;
    style.left = `${x ?? Math.max(left, Math.min(right - width, beside.left + (beside.width - width) / 2))}px`;
    style.top = `${Math.max(top, Math.min(bottom - height, y))}px`;
  }

  readonly #onKey = (event: KeyboardEvent): void => {
    if (isComposing(event)) return;
    const { key } = event;
    const items = this.#items();
    const at = items.indexOf(event.target as HTMLElement);
    const next = { ArrowDown: (at + 1) % items.length, ArrowUp: Math.max(at, 0) - 1, Home: 0, End: -1 }[key];
    if (next !== undefined) items.at(next)?.focus();
    else if (key === 'Escape') this.close();
    else {
      const chooses = at >= 0 && (key === 'Enter' || key === ' ');
      if (!chooses && !['Shift', 'Control', 'Alt', 'Meta'].includes(key)) this.close();
      return;
    }
    event.preventDefault();
    event.stopPropagation();
  };
}
