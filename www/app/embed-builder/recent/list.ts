// The list of recent texts and posts, and the line that offers the newest.

import { html, nothing, type TemplateResult } from 'lit';
import type { Language } from '../../../src/i18n/index.js';
import { describeAge } from '../../age.js';
import type { Restore } from '../../stored-list.js';
import { WorkList } from '../../work-list.js';
import type { KeptWork } from './kept-work.js';
import { type Item, recentWork } from './store.js';
import { STRINGS } from './strings.js';
import { differenceOf, summaryOf } from './summary.js';

export interface RecentListHost {
  work: KeptWork;
  isShown(item: Item): boolean;
  open(item: Item): void;
  /** Downloads the work that is shown. */
  saveFile(): void;
  onChange(): void;
}

/** An item, or the key of a damaged record. */
type Row = Item | string;

const keyOf = (row: Row): string => (typeof row === 'string' ? row : row.key);
const popover = (): HTMLElement => document.querySelector('#recent') as HTMLElement;
const opener = (): HTMLElement => document.querySelector('[popovertarget="recent"]') as HTMLElement;

export class RecentList {
  readonly #host: RecentListHost;
  #offeredKey: string | undefined;
  #isOpen = false;
  #notice: 'damaged' | 'gone' | 'deleted' | 'cleared' | null = null;
  /** The deletions since the list was opened, the latest one last. */
  #deletions: Restore[] = [];
  readonly #rows = new WorkList<Row>({
    id: 'recent-row',
    opener: (row, language) => this.#opener(row, language),
    delete: (row) => this.#afterDeletion('deleted', this.#host.work.delete(keyOf(row))),
    redraw: () => this.#host.onChange(),
  });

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
    const warning = html`<p>${t.notKept}
      <button type="button" class="small" @click=${() => this.#host.saveFile()}>${t.saveFile}</button></p>`;
    return html`
      ${
        item && !this.#host.isShown(item)
          ? html`<button type="button" class="recent-offer" @click=${() => this.#choose(item.key)}>
              <span>${t.offer}<b>${summaryOf(item, t).title}</b></span> <span>· ${describeAge(item.at, language)}</span>
            </button>`
          : nothing
      }
      <div class="problems not-kept" role="status">${work.hasFailed ? warning : nothing}</div>`;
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
    const rows = [...recentWork.items, ...recentWork.damaged];
    const message = this.#notice ?? (rows.length === 0 ? 'empty' : null);
    return html`
      ${this.#rows.view(rows, language)}
      <footer>
        <p role="status" class=${message ?? ''}>${message ? t[message] : nothing}</p>
        <button type="button" class="small undo" ?hidden=${this.#deletions.length === 0} @click=${() => this.#undo()}>${t.undo}</button>
        <button type="button" class="small" ?disabled=${rows.length === 0}
          @click=${() => this.#afterDeletion('cleared', this.#host.work.clear())}>${t.clear}</button>
      </footer>`;
  }

  #opener(row: Row, language: Language): TemplateResult {
    const t = STRINGS[language];
    const button = (title: string, detail = '', isShown = false) => html`
      <button type="button" aria-current=${isShown} @click=${() => this.#choose(keyOf(row))}>
        <span>${title}</span> <small>${detail}</small>
      </button>`;
    if (typeof row === 'string') return button(t.unreadable);
    const { title, detail } = summaryOf(row, t);
    const versions = recentWork.items.filter(
      (one) => one.key !== row.key && one.kind === row.kind && summaryOf(one, t).title === title,
    );
    const difference = differenceOf(row, versions);
    const details = [detail, describeAge(row.at, language), ...(difference ? [`“${difference}”`] : [])];
    return button(title, details.join(' · '), this.#host.isShown(row));
  }

  readonly #onToggle = ({ newState }: ToggleEvent): void => {
    this.#isOpen = newState === 'open';
    this.#notice = null;
    this.#deletions = [];
    this.#rows.collapse();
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

  #afterDeletion(notice: 'deleted' | 'cleared', restore: Restore): void {
    this.#deletions.push(restore);
    this.#notice = notice;
    this.#host.onChange();
    popover().querySelector<HTMLElement>('.undo')?.focus();
  }

  #undo(): void {
    this.#deletions.pop()?.();
    this.#notice = null;
    this.#host.onChange();
    if (this.#deletions.length === 0) popover().querySelector<HTMLElement>('li button')?.focus();
  }
}
