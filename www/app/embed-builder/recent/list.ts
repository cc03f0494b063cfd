// The list of recent texts and posts, and the line that offers the newest.

import { html, nothing, type TemplateResult } from 'lit';
import type { Language } from '../../../src/i18n/index.js';
import { describeAge } from '../../age.js';
import type { KeptWork } from './kept-work.js';
import { type Item, recentWork } from './store.js';
import { STRINGS } from './strings.js';
import { summaryOf } from './summary.js';

export interface RecentListHost {
  work: KeptWork;
  isShown(item: Item): boolean;
  open(item: Item): void;
  onChange(): void;
}

const popover = (): HTMLElement => document.querySelector('#recent') as HTMLElement;
const opener = (): HTMLElement => document.querySelector('[popovertarget="recent"]') as HTMLElement;

export class RecentList {
  readonly #host: RecentListHost;
  #offeredKey: string | undefined;
  #isOpen = false;
  #notice: 'damaged' | 'gone' | 'cleared' | null = null;
  #undoClear: (() => void) | null = null;

  constructor(host: RecentListHost) {
    this.#host = host;
  }

  /** The offer stays while the user types, so that the editor does not move. */
  offerNewest(): void {
    const [newest] = recentWork.refresh();
    if (newest && !this.#host.isShown(newest)) this.#offeredKey = newest.key;
  }

  withdrawOffer(): void {
    this.#offeredKey = undefined;
  }

  /** The offer, and the warning that nothing is stored. */
  notes(language: Language): TemplateResult {
    const t = STRINGS[language];
    const { work } = this.#host;
    const item = recentWork.items.find(({ key }) => key === this.#offeredKey);
    return html`
      ${
        item && !this.#host.isShown(item)
          ? html`<button type="button" class="recent-offer" @click=${() => this.#choose(item.key)}>
              <span>${t.offer}<b>${summaryOf(item, t).title}</b></span> <span>· ${describeAge(item.at, language)}</span>
            </button>`
          : nothing
      }
      <div class="problems not-kept" role="status">${work.hasFailed ? html`<p>${t.notKept}</p>` : nothing}</div>`;
  }

  /** The button, and the list that it opens. */
  view(language: Language): TemplateResult {
    const t = STRINGS[language];
    return html`
      <button type="button" popovertarget="recent">${t.recent}</button>
      <div id="recent" popover role="dialog" aria-label=${t.recent} @beforetoggle=${this.#onToggle}>
        ${this.#isOpen ? this.#content(language) : nothing}
      </div>`;
  }

  #content(language: Language): TemplateResult {
    const t = STRINGS[language];
    const { items, damaged } = recentWork;
    const row = (key: string, title: string, detail = '', isShown = false) => html`
      <li><button type="button" aria-current=${isShown} @click=${() => this.#choose(key)}>
        <span>${title}</span> <small>${detail}</small>
      </button></li>`;
    const rows = [
      ...items.map((item) => {
        const { title, detail } = summaryOf(item, t);
        return row(item.key, title, `${detail} · ${describeAge(item.at, language)}`, this.#host.isShown(item));
      }),
      ...damaged.map((key) => row(key, t.unreadable)),
    ];
    const message = this.#notice ?? (rows.length === 0 ? 'empty' : null);
    // Undo is the same button as Clear list, so that it keeps the focus.
    return html`
      ${rows.length > 0 ? html`<ul aria-label=${t.recent}>${rows}</ul>` : nothing}
      <footer>
        <p role="status" class=${message ?? ''}>${message ? t[message] : nothing}</p>
        <button type="button" class="small" ?hidden=${rows.length === 0 && !this.#undoClear}
          @click=${() => this.#clearOrUndo()}>${this.#undoClear ? t.undo : t.clear}</button>
      </footer>`;
  }

  readonly #onToggle = ({ newState }: ToggleEvent): void => {
    this.#isOpen = newState === 'open';
    this.#notice = this.#undoClear = null;
    if (this.#isOpen) {
      // Other tabs may have changed the list.
      recentWork.refresh();
      const { top, right } = opener().getBoundingClientRect();
      const { clientWidth, clientHeight } = document.documentElement;
      popover().style.setProperty('--right', `${clientWidth - right}px`);
      popover().style.setProperty('--bottom', `${clientHeight - top}px`);
    }
    this.#host.onChange();
  };

  #choose(key: string): void {
    const item = recentWork.refresh().find((one) => one.key === key);
    if (!item) {
      popover().togglePopover(true);
      this.#notice = recentWork.damaged.includes(key) ? 'damaged' : 'gone';
      this.#host.onChange();
      return;
    }
    popover().togglePopover(false);
    // The button that was pressed is gone.
    opener().focus({ preventScroll: true });
    if (!this.#host.isShown(item)) this.#host.open(item);
  }

  #clearOrUndo(): void {
    const undo = this.#undoClear;
    undo?.();
    this.#undoClear = undo ? null : this.#host.work.clear();
    this.#notice = undo ? null : 'cleared';
    this.#host.onChange();
  }
}
