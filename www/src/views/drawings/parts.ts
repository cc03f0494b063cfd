// What drawings are made of. `drawings.css` has the styles.

import { html, type TemplateResult } from 'lit';
import { type Appearance, termTint } from '../../analysis/index.js';
import type { CoreStrings } from '../../i18n/index.js';
import type { ViewContext } from './drawing.js';

/** `bad` is red: something went wrong. A rule that rightly refuses is `warn`. */
export type Tone = 'ok' | 'bad' | 'warn' | 'plain';

const SIGNS: Record<Tone, string> = { ok: '✓ ', bad: '✗ ', warn: '', plain: '' };

/** A server's name, in the color of its role. */
export const serverDot = (
  t: Pick<CoreStrings, 'serverName'>,
  id: number,
  look: Appearance = 'follower',
): TemplateResult => html`<span class="dot ${look}">${t.serverName(id)}</span>`;

/** A log entry in the color of its term. */
export const entryBox = (term: number, text: string): TemplateResult =>
  html`<span class="entry-box ${termTint(term)}"><b>${term}</b> ${text}</span>`;

const PLACES: Record<ViewContext['language'], (term: number, index: number) => string> = {
  en: (term, index) => `term\u00a0${term}, index\u00a0${index}`,
  zh: (term, index) => `任期\u00a0${term}，索引\u00a0${index}`,
};

/** An entry by its term and index. Where it is named in words, its command follows. */
export function entryAt(context: ViewContext, term: number, index: number, command = ''): TemplateResult {
  if (!context.namesEntries) return entryBox(term, `#${index}`);
  const place = PLACES[context.language](term, index);
  return html`<span class="entry-box named ${termTint(term)}">${place}${command && html` · <b dir="auto">${command}</b>`}</span>`;
}

export const chip = (text: string, tone: Tone = 'plain'): TemplateResult =>
  html`<span class="chip tone-${tone}">${text}</span>`;

/** The conclusion of a drawing. */
export const verdict = (text: string, tone: Tone): TemplateResult =>
  html`<span class="chip verdict tone-${tone}">${SIGNS[tone] + text}</span>`;
