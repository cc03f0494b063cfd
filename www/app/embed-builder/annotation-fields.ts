// The fields for the title and the captions of a run from the Sandbox.

import { html, nothing, type TemplateResult } from 'lit';
import { live } from 'lit/directives/live.js';
import { type Annotations, byPosition, type Caption, withPlaced } from '../../src/posts/annotations.js';
import type { FormContext } from './form.js';

/** At up to three bytes each, this is within the engine's limit for a text. */
const MAX_LENGTH = 2_000;
const MOVE = '[data-do="move-caption"]';

export function annotationFields({ t, choices: { annotations }, preview, change }: FormContext): TemplateResult {
  const { title, captions, unplaced = [] } = annotations;
  const set = (changed: Partial<Annotations>) => change({ annotations: { ...annotations, ...changed } });
  const textOf = (event: Event) => (event.target as HTMLInputElement).value;

  const focus = (selector: string, at: number) => document.querySelectorAll<HTMLElement>(selector)[at]?.focus();

  /** Puts a text at the step that the preview shows, and returns its index. `insert` gives all captions with it. */
  function place(text: string, insert: (caption: Caption) => Caption[], changed: Partial<Annotations> = {}): number {
    const { step, timeMs } = preview.pause(captions);
    const caption = { timeMs, ...(step !== undefined && { step: Math.min(step, annotations.until ?? step) }), text };
    const all = insert(caption);
    set({ ...changed, captions: all });
    preview.showCaption(caption);
    return all.indexOf(caption);
  }

  const among = (others: Caption[]) => (caption: Caption) => [...others, caption].sort(byPosition);

  function add(): void {
    const shown = preview.pause(captions);
    const at = captions.findIndex((one) => byPosition(one, shown) === 0);
    focus('[name="caption-text"]', at < 0 ? place('', among(captions)) : at);
  }

  function edit(at: number, caption: Caption): void {
    set({ captions: captions.with(at, caption) });
    preview.showCaption(caption);
  }

  const unplacedRow = (text: string, at: number) => {
    const others = { unplaced: unplaced.toSpliced(at, 1) };
    return html`
      <div class="caption-row" role="group" aria-label=${text}>
        <button type="button" class="small" title=${t.moveHint} ?disabled=${!preview.loaded}
          @click=${() =>
            focus(
              MOVE,
              place(text, (caption) => withPlaced(captions, caption), others),
            )}>${t.place}</button>
        <span>${text}</span>
        <button type="button" class="ghost" aria-label=${t.remove} @click=${() => set(others)}>×</button>
      </div>`;
  };

  const row = (caption: Caption, at: number) => {
    const time = `${Math.round(caption.timeMs)} ms`;
    return html`
      <div class="caption-row">
        <div class="caption-time">
          <span class="quiet">${time}</span>
          <button type="button" class="small" data-do="move-caption" title=${t.moveHint} aria-label=${t.moveCaption(time)} ?disabled=${!preview.loaded}
            @click=${() => focus(MOVE, place(caption.text, among(captions.toSpliced(at, 1))))}>${t.move}</button>
        </div>
        <textarea name="caption-text" rows="2" maxlength=${MAX_LENGTH} aria-label=${t.captionAt(time)} .value=${live(caption.text)}
          @focus=${() => preview.showCaption(caption)}
          @input=${(event: Event) => edit(at, { ...caption, isGenerated: false, text: textOf(event) })}></textarea>
        <button type="button" class="ghost" data-do="remove-caption" aria-label=${t.removeCaption(time)}
          @click=${() => set({ captions: captions.toSpliced(at, 1) })}>×</button>
      </div>`;
  };

  return html`
    <div class="field">
      <label for="field-title">${t.title}</label>
      <input id="field-title" name="title" type="text" maxlength=${MAX_LENGTH} .value=${live(title)}
        @input=${(event: Event) => set({ title: textOf(event) })} />
    </div>
    ${
      unplaced.length > 0
        ? html`<div class="caption-list unplaced" role="group" aria-label=${t.unplaced}>${unplaced.map(unplacedRow)}</div>`
        : nothing
    }
    <div class="caption-list">${captions.map(row)}</div>
    ${captions.length > 0 ? html`<p class="quiet">${t.aboutMove}</p>` : nothing}
    <button type="button" data-do="add-caption" ?disabled=${preview.status !== 'ready'} @click=${add}>${t.addCaption}</button>`;
}
