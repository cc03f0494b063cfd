// The form that goes to a part of long logs. Figures do not have it.

import { html } from 'lit';
import type { Strings } from '../../i18n/index.js';
import type { LogRow } from '../../model/logs/log-cells.js';
import type { LogControls } from './logs.js';

export const jumpsIn =
  ({ logJumps: words }: Strings): LogControls['jumps'] =>
  ({ rows, reference }, { first, last }, moves) => {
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
  };
