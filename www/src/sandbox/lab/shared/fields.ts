import { html, nothing, type TemplateResult } from 'lit';
import type { Failure, RuleName } from '../../../analysis/index.js';
import type { PanelStrings } from '../../../i18n/index.js';

/** A validation error and its field. */
export interface Refusal {
  field: string;
  /** The worker's error, or the key of one of the form's own messages. */
  message: Failure | { own: 'wholeNumber' | 'oneAtLeast' };
}

export interface FormHost {
  t: PanelStrings;
  id: string;
  refusal: Refusal | null;
}

/** The id of a field, for its label and for the focus. */
export const fieldId = (id: string, name: string): string => `${id}-${name}`;

/** A numeric field that keeps whatever is typed, valid or not. */
export function numberField(
  { t, id, refusal }: FormHost,
  name: string,
  label: string,
  value: string,
  onInput: (value: string) => void,
): TemplateResult {
  const wrong = refusal?.field === name;
  const key = fieldId(id, name);
  return html`<div class="field">
    <label for=${key}>${label}</label>
    <input id=${key} name=${name} type="text" inputmode="numeric" autocomplete="off" spellcheck="false" maxlength="20" .value=${value}
      aria-invalid=${wrong ? 'true' : nothing} aria-describedby=${wrong ? `${key}-error` : nothing}
      @input=${(event: Event) => onInput((event.target as HTMLInputElement).value)} />
    ${wrong ? refusalText(t, key, refusal) : nothing}
  </div>`;
}

export function choiceField<T extends string>(
  { t, id, refusal }: FormHost,
  name: string,
  label: string,
  choices: readonly (readonly [value: T, label: string])[],
  value: T,
  onChange: (value: T) => void,
): TemplateResult {
  const wrong = refusal?.field === name;
  const key = fieldId(id, name);
  return html`<div class="field">
    <label for=${key}>${label}</label>
    <select id=${key} name=${name} aria-invalid=${wrong ? 'true' : nothing} aria-describedby=${wrong ? `${key}-error` : nothing}
      @change=${(event: Event) => onChange((event.target as HTMLSelectElement).value as T)}>
      ${choices.map(([choice, text]) => html`<option value=${choice} .selected=${choice === value}>${text}</option>`)}
    </select>
    ${wrong ? refusalText(t, key, refusal) : nothing}
  </div>`;
}

export function checkField(
  { id }: FormHost,
  name: string,
  label: string,
  checked: boolean,
  onChange: (checked: boolean) => void,
): TemplateResult {
  return html`<label class="check"><input id=${fieldId(id, name)} name=${name} type="checkbox" .checked=${checked}
    @change=${(event: Event) => onChange((event.target as HTMLInputElement).checked)} /> <span>${label}</span></label>`;
}

/** A collapsible list of switches, as in the Rules tab. Its summary names the rules that are off. */
export function rulesField(
  { t, id, refusal }: FormHost,
  rules: readonly RuleName[],
  off: readonly RuleName[],
  onChange: (off: RuleName[]) => void,
): TemplateResult {
  const wrong = refusal?.field === 'rules';
  const named = t.lab.rulesNamed(off.map((rule) => t.ruleName(rule)));
  const toggle = (rule: RuleName, isOn: boolean) =>
    onChange(rules.filter((one) => (one === rule ? !isOn : off.includes(one))));
  const ruleSwitch = (rule: RuleName) =>
    html`<label class="check"><input type="checkbox" role="switch" class="switch" name="rule-${rule}" .checked=${!off.includes(rule)}
      @change=${(event: Event) => toggle(rule, (event.target as HTMLInputElement).checked)} /> <span>${t.ruleName(rule)}</span></label>`;
  return html`<details class="rules-off">
      <summary>${t.lab.rules}: <b>${named}</b></summary>
      <div class="rule-checks" role="group" aria-label=${t.lab.rules}>${rules.map(ruleSwitch)}</div>
    </details>
    ${wrong ? refusalText(t, fieldId(id, 'rules'), refusal) : nothing}`;
}

/** Start and Cancel. Both always exist, so that the pressed button keeps the focus. */
export function runButtons(t: PanelStrings, name: string, busy: boolean, cancel: () => void): TemplateResult {
  return html`<div class="buttons lab-run">
    <button type="submit" class="primary" data-do="start-${name}" aria-disabled=${String(busy)}>${t.lab.start}</button>
    <button type="button" data-do="cancel-${name}" aria-disabled=${String(!busy)} @click=${cancel}>${t.lab.cancel}</button>
  </div>`;
}

/** The error message below a field. */
export function refusalText(t: PanelStrings, key: string, { message }: Refusal): TemplateResult {
  return html`<p class="problem" id="${key}-error">${'own' in message ? t.lab[message.own] : t.error(message)}</p>`;
}
