// The rows of a list of stored work: the newest ones first, the rest on request, and a Delete button in each.

import { html, nothing, type TemplateResult } from 'lit';
import type { Language } from '../src/i18n/index.js';

/** The number of rows that a list begins with. */
export const FIRST_ROWS = 20;

const STRINGS = {
  en: { delete: 'Delete', showOlder: (count: number): string => `Show ${count.toLocaleString('en')} more` },
  zh: { delete: '删除', showOlder: (count: number): string => `显示其余 ${count.toLocaleString('en')} 条` },
};

interface Options<T> {
  /** Prefix that keeps ids unique. */
  id: string;
  /** The button or link that opens an item. */
  opener(item: T, language: Language): TemplateResult;
  delete(item: T): void;
  /** Draws the list again, synchronously. */
  redraw(): void;
}

/** Its styles are in work-list.css. */
export class WorkList<T> {
  readonly #options: Options<T>;
  #isWhole = false;

  constructor(options: Options<T>) {
    this.#options = options;
  }

  /** Returns to the first rows. */
  collapse(): void {
    this.#isWhole = false;
  }

  /** `items` has the newest first. */
  view(items: readonly T[], language: Language): TemplateResult | typeof nothing {
    if (items.length === 0) return nothing;
    const t = STRINGS[language];
    const { id, opener } = this.#options;
    const shown = this.#isWhole ? items : items.slice(0, FIRST_ROWS);
    const rest = items.length - shown.length;
    // After a deletion the next row is under the pointer, so the second click of a double click must not delete it.
    const row = (item: T, index: number) => html`
      <li>
        <div id="${id}-${index}">${opener(item, language)}</div>
        <button type="button" class="small ghost" aria-describedby="${id}-${index}"
          @click=${({ detail }: MouseEvent) => detail <= 1 && this.#options.delete(item)}>${t.delete}</button>
      </li>`;
    return html`
      <div class="work-list">
        <ul>${shown.map(row)}</ul>
        ${rest > 0 ? html`<button type="button" class="small" @click=${this.#showRest}>${t.showOlder(rest)}</button>` : nothing}
      </div>`;
  }

  readonly #showRest = (): void => {
    const { id, redraw } = this.#options;
    this.#isWhole = true;
    redraw();
    // The button that was pressed is gone.
    document.querySelector<HTMLElement>(`#${id}-${FIRST_ROWS} > *`)?.focus();
  };
}
