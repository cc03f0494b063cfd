// The key of a figure in a post, and the heading that opens it where it does not fit.

import { html, nothing, type TemplateResult } from 'lit';
import type { CoreStrings } from '../../i18n/index.js';
import { termTint } from '../../model/index.js';
import { type PostKeyItem, SAMPLES } from '../../ui/log-keys.js';
import { isComposing } from '../../util/key-event.js';

export function drawPostKeyItem({ key, text, term }: PostKeyItem): TemplateResult {
  const sample =
    key === 'noop'
      ? nothing
      : key === 'term' || key === 'snapshot'
        ? html`<b class="log-swatch ${termTint(term)}">${term || '≤'}</b>`
        : html`<i class="log-swatch ${SAMPLES[key]} ${term ? termTint(term) : ''}"></i>`;
  return html`<span class="log-key" data-key=${key}>${sample}${text}</span>`;
}

export class KeyDisclosure {
  readonly #redraw: () => void;
  #isCut = false;
  #isOpen = false;

  constructor(redraw: () => void) {
    this.#redraw = redraw;
  }

  heading({ logs }: CoreStrings): TemplateResult {
    return this.#isCut
      ? html`<button type="button" class="log-heading" title=${logs.showKey} aria-expanded=${this.#isOpen} @click=${this.#onClick} @keydown=${this.#onKey} @blur=${this.#close}>${logs.title}</button>`
      : html`<span class="log-heading">${logs.title}</span>`;
  }

  /** The heading keeps the focus during a press on the key, so that the click does not reach what lies below. */
  popup(items: unknown): TemplateResult | typeof nothing {
    return this.#isOpen
      ? html`<p class="log-key-popup" @mousedown=${(event: Event) => event.preventDefault()} @click=${this.#onClick}>${items}</p>`
      : nothing;
  }

  /** Hides the items that the legend has no room for. A heading that has the focus stays a button. */
  measure(root: HTMLElement): void {
    const items = [...root.querySelectorAll<HTMLElement>('.log-legend > *')];
    const cut = items.filter(({ offsetTop, parentElement }) => offsetTop >= (parentElement?.clientHeight ?? 0));
    for (const item of items) item.toggleAttribute('data-cut', cut.includes(item));
    const isCut = cut.length > 0 || this.#isOpen || root.querySelector('.log-heading:focus') !== null;
    if (isCut === this.#isCut) return;
    this.#isCut = isCut;
    this.#redraw();
  }

  #setOpen(isOpen: boolean): void {
    this.#isOpen = isOpen;
    this.#redraw();
  }

  readonly #close = (): void => this.#setOpen(false);

  readonly #onClick = (event: Event): void => {
    // A figure without controls would pause.
    event.stopPropagation();
    // Safari does not focus a button on a click.
    (event.currentTarget as HTMLElement).focus();
    this.#setOpen(!this.#isOpen);
  };

  readonly #onKey = (event: KeyboardEvent): void => {
    if (isComposing(event) || event.key !== 'Escape' || !this.#isOpen) return;
    event.preventDefault();
    this.#close();
  };
}
