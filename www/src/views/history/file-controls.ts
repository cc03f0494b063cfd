import { html, nothing, type TemplateResult } from 'lit';
import type { HistoryFile } from '../../analysis/clients/history-file.js';
import type { PanelStrings } from '../../i18n/index.js';
import { dispatch } from '../../ui/view.js';
import type { CheckState } from './state.js';

/** The button that picks a history file. */
export function filePicker(root: HTMLElement, t: PanelStrings): TemplateResult {
  const words = t.history.file;
  const onPick = (event: Event) => {
    const input = event.target as HTMLInputElement;
    dispatch(root, 'openFiles', [...(input.files ?? [])]);
    // Otherwise picking the same file again fires no event.
    input.value = '';
  };
  return html`
    <button type="button" class="small" data-do="open-history" title=${words.openHint} @click=${() => root.querySelector<HTMLElement>('input[type="file"]')?.click()}>${words.open}</button>
    <input type="file" hidden aria-label=${words.open} @change=${onPick} />`;
}

/** Names the file that is shown, with its options, the reader's warnings and the way back to the run's history. */
export function fileHeader(root: HTMLElement, file: HistoryFile, check: CheckState, t: PanelStrings): TemplateResult {
  const words = t.history.file;
  const { format, model, initial, warningReasons: warnings } = file.history;
  const onInitial = ({ target }: Event) =>
    dispatch(root, 'historyFile', { ...file, initial: (target as HTMLInputElement).value });
  const onNil = ({ target }: Event) =>
    dispatch(root, 'historyFile', { ...file, nilMatchesAny: (target as HTMLInputElement).checked });
  const hints = (check.status === 'checked' && check.report.levels[0]?.hints) || [];
  const close = () => {
    root.querySelector<HTMLElement>('[data-do="open-history"]')?.focus();
    dispatch(root, 'historyFile', null);
  };
  return html`
    <div class="history-file">
      <p><b>${file.name}</b> <span class="quiet">${format} · ${model}</span></p>
      <label title=${words.initialHint}>${words.initial}
        <input type="text" name="initial" size="8" autocomplete="off" spellcheck="false" placeholder=${initial === null ? 'nil' : JSON.stringify(initial)} .value=${file.initial} @change=${onInitial} />
      </label>
      <label class="check" title=${words.nilHint} ?hidden=${format === 'history-jsonl'}><input type="checkbox" name="nilMatchesAny" .checked=${file.nilMatchesAny} @change=${onNil} /> ${words.nilMatchesAny}</label>
      <button type="button" class="small" data-do="close-history" @click=${close}>${words.close}</button>
      ${hints.map((hint) => html`<p class="hint">${hint.option === 'initial' ? words.tryInitial(JSON.stringify(hint.value)) : words.tryNil}</p>`)}
      ${
        warnings.length === 0
          ? nothing
          : html`<details><summary>${words.warnings(warnings.length)}</summary><ul>${warnings.map((warning) => html`<li>${t.error(warning)}</li>`)}</ul></details>`
      }
    </div>`;
}
