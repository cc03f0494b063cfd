// The controls of the logs. Figures do not have them.

import { html, type TemplateResult } from 'lit';
import type { Strings } from '../../i18n/index.js';
import type { LogRow, LogState } from '../../scenario/presentation/log-cells.js';
import type { Axis } from './axis.js';

export interface Moves {
  jump(index: number, server?: number): void;
  scrollToEnd(): void;
  remark(text: string): void;
}

/** The title, and the button that opens the details. */
export const headerOf = (t: Strings, isDetailed: boolean, toggle: () => void): TemplateResult => html`
  <h3 class="log-title">${t.logs.title}</h3>
  <button type="button" class="small ghost log-details-toggle" data-do="logDetails" aria-expanded=${isDetailed} title=${t.logJumps.detailsHint} @click=${toggle}>${t.logJumps.details}</button>
`;

/** The button that asks why an entry is not committed. */
export const whyNotButton = (t: Strings, ask: () => void): TemplateResult =>
  html`<button type="button" class="small ghost" data-do="why-not" @click=${ask}>${t.logJumps.whyNot}</button>`;

/** The form that goes to a part of long logs. */
export function jumpsOf(
  t: Strings,
  { rows, reference }: LogState,
  { first, last }: Axis,
  moves: Moves,
): TemplateResult {
  const words = t.logJumps;
  const conflicts = rows.filter(({ firstConflict }) => firstConflict !== null);
  const highest = (key: 'commitIndex' | 'lastIndex') => rows.toSorted((a, b) => b[key] - a[key])[0] as LogRow;
  const committed = highest('commitIndex');
  const longest = highest('lastIndex');
  const [conflict] = conflicts.toSorted((a, b) => (a.firstConflict ?? 0) - (b.firstConflict ?? 0));
  const onSubmit = (event: SubmitEvent) => {
    event.preventDefault();
    const input = (event.currentTarget as HTMLFormElement).elements.namedItem('index') as HTMLInputElement;
    const index = input.value === '' ? Number.NaN : Number(input.value);
    if (Number.isInteger(index) && index >= first && index <= last) moves.jump(index);
    else moves.remark(words.noIndex(first, last));
  };
  const toEnd = () => {
    moves.scrollToEnd();
    moves.jump(longest.lastIndex, longest.id);
  };
  return html`
    <form class="log-jumps" novalidate aria-label=${words.jumps} @submit=${onSubmit}>
      <label>${words.index} <input name="index" type="number" inputmode="numeric" min=${first} max=${last} autocomplete="off" /></label>
      <button type="submit" class="small">${words.go}</button>
      <button type="button" class="small" data-jump="commit" @click=${() => moves.jump(committed.commitIndex, committed.id)}>${words.toCommit}</button>
      <button type="button" class="small" data-jump="end" @click=${toEnd}>${words.toEnd}</button>
      <button type="button" class="small" data-jump="conflict" ?disabled=${!conflict} @click=${() => moves.jump(conflict?.firstConflict ?? 1, conflict?.id)}>
        ${words.toConflict(conflicts.length)}
      </button>
      <span class="quiet log-reference" title=${words.comparison(reference)}>${words.comparedWith(reference)}</span>
    </form>
  `;
}
