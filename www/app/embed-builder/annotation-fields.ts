// The fields for the title and the captions of a run from the Sandbox.

import { html, type TemplateResult } from 'lit';
import { live } from 'lit/directives/live.js';
import type { Annotations, Caption } from './annotations.js';
import type { FormContext } from './form.js';

/** At up to three bytes each, this is within the engine's limit for a text. */
const MAX_LENGTH = 2_000;

export function annotationFields({ t, choices: { annotations }, preview, change }: FormContext): TemplateResult {
  const { title, captions } = annotations;
  const set = (changed: Partial<Annotations>) => change({ annotations: { ...annotations, ...changed } });
  const textOf = (event: Event) => (event.target as HTMLInputElement).value;

  function add(): void {
    const timeMs = preview.pause();
    const at = captions.filter((one) => one.timeMs < timeMs).length;
    if (captions[at]?.timeMs !== timeMs) set({ captions: captions.toSpliced(at, 0, { timeMs, text: '' }) });
    document.querySelectorAll<HTMLElement>('[name="caption-text"]')[at]?.focus();
  }

  const row = (caption: Caption, at: number) => {
    const time = `${Math.round(caption.timeMs)} ms`;
    return html`
      <div class="caption-row">
        <span class="quiet">${time}</span>
        <textarea name="caption-text" rows="2" maxlength=${MAX_LENGTH} aria-label=${t.captionAt(time)} .value=${live(caption.text)}
          @focus=${() => preview.showCaption(caption)}
          @input=${(event: Event) => set({ captions: captions.with(at, { ...caption, text: textOf(event) }) })}></textarea>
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
    ${captions.map(row)}
    <button type="button" data-do="add-caption" ?disabled=${preview.status !== 'ready'} @click=${add}>${t.addCaption}</button>`;
}
