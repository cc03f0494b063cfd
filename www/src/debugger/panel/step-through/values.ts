import { html, nothing, type TemplateResult } from 'lit';
import { live } from 'lit/directives/live.js';
import { repeat } from 'lit/directives/repeat.js';
import { type Fields, preview, type Value } from '../../debug-engine/rust-value.js';
import { type Change, isCompound, isWithin, type Part, partsOf } from './changes.js';
import type { StepWords } from './strings.js';

/** Characters of a preview, for a variable that can be expanded and for a change. */
const ROOM = { variable: 40, change: 100 };
/** Further changes are folded, so that they do not hide the variables. */
const MAX_CHANGES = 5;
/** The key of the folded changes among the paths. */
const MORE = '…';

/** Its preview shows all of it. */
const isShortList = (value: Value): boolean => Array.isArray(value) && !preview(value, ROOM.variable).includes('…');

/** The names on a line, what the previous line changed, and the other variables. What the user expands stays expanded. */
export class ValuesView {
  readonly #expanded = new Set<string>();
  readonly #words: StepWords;
  readonly #redraw: () => void;

  constructor(words: StepWords, redraw: () => void) {
    this.#words = words;
    this.#redraw = redraw;
  }

  view(values: Fields, names: Part[], changes: Change[], changedBy: number): TemplateResult {
    const words = this.#words;
    const variables = Object.entries(values).flatMap(([name, value]) =>
      value === null || names.some(({ path }) => path === name) ? [] : { name, path: name, value },
    );
    // The latest come first: a phone shows only a few.
    variables.reverse();
    const list = (some: Change[]) =>
      html`<ul>${some.map((change) => html`<li><code>${this.describe(change)}</code></li>`)}</ul>`;
    const rest = changes.slice(MAX_CHANGES);
    const changed = html`
      <div class="changes">
        <h4>${words.changedBy(changedBy)}</h4>
        ${list(changes.slice(0, MAX_CHANGES))}
        ${rest.length > 0 ? this.#fold(MORE, words.more(rest.length), () => list(rest)) : nothing}
      </div>`;
    return html`
      ${names.length > 0 ? html`<div class="on-line"><h4>${words.values}</h4>${this.#tree(names, changes)}</div>` : nothing}
      ${changes.length > 0 ? changed : nothing}
      ${variables.length > 0 ? html`<h4>${names.length > 0 ? words.others : words.values}</h4>${this.#tree(variables, changes)}` : nothing}
      ${names.length + variables.length === 0 ? html`<p class="quiet">${words.noValues}</p>` : nothing}`;
  }

  describe({ path, from, to }: Change): string {
    const now = to === undefined ? this.#words.removed : preview(to, ROOM.change);
    return from === undefined ? `${path} = ${now}` : `${path}: ${preview(from, ROOM.change)} → ${now}`;
  }

  #tree(parts: Part[], changes: Change[]): TemplateResult {
    const row = ({ name, path, value }: Part) => {
      const isChanged = changes.some((change) => isWithin(change.path, path));
      const mark = isChanged ? html`<span class="visually-hidden">${this.#words.changed}</span>` : nothing;
      const isOpen = isCompound(value) && !isShortList(value) && this.#expanded.has(path);
      const label = html`<code ?data-changed=${isChanged}><b>${name}</b>${name && ': '}${preview(value, isOpen ? 0 : ROOM.variable)}</code>${mark}`;
      const inner = isCompound(value) && !isShortList(value) ? partsOf(value, path) : [];
      return html`<li data-path=${path}>${inner.length > 0 ? this.#fold(path, label, () => this.#tree(inner, changes)) : label}</li>`;
    };
    return html`<ul class="tree">${repeat(parts, ({ path }) => path, row)}</ul>`;
  }

  #fold(key: string, label: TemplateResult | string, content: () => TemplateResult): TemplateResult {
    const isOpen = this.#expanded.has(key);
    const toggle = (event: Event) => {
      event.preventDefault();
      if (!this.#expanded.delete(key)) this.#expanded.add(key);
      this.#redraw();
    };
    return html`<details .open=${live(isOpen)}><summary @click=${toggle}>${label}</summary>${isOpen ? content() : nothing}</details>`;
  }
}
