// The form controls of the builder.

import { html, nothing, type TemplateResult } from 'lit';
import { live } from 'lit/directives/live.js';

/** Nothing runs until typing has paused for this long. */
export const TYPING_MS = 350;

/** Radio buttons that look like one row of buttons. `labels` is by value, and so is `refusals`, which says why a button is disabled. */
export function segmented<T extends string>(
  name: string,
  legend: string,
  labels: Record<T, string>,
  value: T | undefined,
  onChange: (value: T) => void,
  refusals: Partial<Record<T, string>> = {},
): TemplateResult {
  return html`
    <div class="segmented" role="radiogroup" aria-label=${legend}>
      ${(Object.keys(labels) as T[]).map(
        (key) => html`
          <label>
            <input type="radio" name=${name} value=${key} .checked=${live(key === value)}
              ?disabled=${key in refusals} title=${refusals[key] ?? nothing} @change=${() => onChange(key)} />
            <span>${labels[key]}</span>
          </label>`,
      )}
    </div>`;
}

export function checkbox(
  name: string,
  label: string,
  { checked, disabled }: { checked: boolean; disabled: boolean },
  onChange: (checked: boolean) => void,
): TemplateResult {
  const changed = (event: Event) => onChange((event.target as HTMLInputElement).checked);
  return html`
    <label class="check">
      <input type="checkbox" name=${name} .checked=${live(checked)} ?disabled=${disabled} @change=${changed} />${label}
    </label>`;
}

export type Option = [value: string, label: string];

/** `value` is offered even if no option has it. */
export function select(
  name: string,
  label: string,
  options: (Option | { group: string; options: Option[] })[],
  { value = '', disabled = false }: { value: string | undefined; disabled?: boolean },
  onChange: (value: string | undefined) => void,
): TemplateResult {
  const option = ([key, text]: Option) => html`<option value=${key} .selected=${live(key === value)}>${text}</option>`;
  const isListed = options.flatMap((one) => ('group' in one ? one.options : [one])).some(([key]) => key === value);
  const changed = (event: Event) => onChange((event.target as HTMLSelectElement).value || undefined);
  return html`
    <div class="field">
      <label for="field-${name}">${label}</label>
      <select id="field-${name}" name=${name} ?disabled=${disabled} @change=${changed}>
        ${[...options, ...(isListed ? [] : [[value, value] as Option])].map((one) =>
          'group' in one ? html`<optgroup label=${one.group}>${one.options.map(option)}</optgroup>` : option(one),
        )}
      </select>
    </div>`;
}
