// The checkboxes for `allow`: the moves that readers can make in the figure of a scenario or a run.

import { html, nothing, type TemplateResult } from 'lit';
import { failureOf } from '../../src/engine/error.js';
import { ALLOW_WORDS, allowWordsIn, checkAllow } from '../../src/scenario/presentation/allow.js';
import type { Attributes } from './choices.js';
import { checkbox } from './fields.js';
import type { Strings } from './strings.js';

export type AllowRefusal = keyof Strings['allowRefusal'];

/** Only a text has buttons. */
const MOVES = ALLOW_WORDS.filter((word) => word !== 'buttons');

/** The reason of the error that a check of `allow` throws. */
export function refusalOf(check: () => void): AllowRefusal | undefined {
  try {
    check();
    return undefined;
  } catch (error) {
    return failureOf(error).reason as AllowRefusal;
  }
}

/** A checked move can always be cleared. */
export function allowFields(
  t: Strings,
  options: Attributes,
  runRefusal: AllowRefusal | undefined,
  onChange: (allow: string | undefined) => void,
): TemplateResult {
  const words = options.allow === undefined ? [] : allowWordsIn(options.allow);
  const isAllowed = (move: string): boolean => words.includes(move) || words.includes('all');
  const refusal = runRefusal ?? refusalOf(() => checkAllow((name) => (name === 'allow' ? '' : options[name])));
  const field = (move: (typeof MOVES)[number]) =>
    checkbox(
      `allow-${move}`,
      t.allowed[move],
      { checked: isAllowed(move), disabled: Boolean(refusal) && !isAllowed(move) },
      (isOn) => onChange(MOVES.filter((one) => (one === move ? isOn : isAllowed(one))).join(' ') || undefined),
    );
  return html`
    <fieldset>
      <legend>${t.allow}</legend>
      <div class="flags">${MOVES.map(field)}</div>
      ${refusal ? html`<p class="quiet">${t.allowRefusal[refusal]}</p>` : nothing}
    </fieldset>`;
}
