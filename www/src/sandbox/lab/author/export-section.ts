import { html, nothing, type TemplateResult } from 'lit';
import type { AuthorWords } from '../../../i18n/en/features/author.js';
import type { AuthorCommand, Embedding } from '../../../store/commands/author-command.js';
import { fieldFor } from '../../../ui/controls/field.js';
import { lengthOf } from '../../../ui/length.js';

/** The exports of the draft. */
export interface Exports {
  /** The scenario has run successfully. */
  isReady: boolean;
  /** There is a page that can open a link. */
  hasLink: boolean;
  /** The link to the scenario, if both are true. */
  link: string | null;
  longLink: number;
  maxLink: number;
  embed: string | null;
  embedding: Embedding;
  /** The file name. */
  file: string;
}

export interface ExportHost {
  words: AuthorWords;
  id: string;
  command: (command: AuthorCommand) => void;
}

/** A scenario as a file, a link and HTML. */
export function exportSection(
  { isReady, hasLink, link, longLink, maxLink, embed, embedding, file }: Exports,
  host: ExportHost,
): TemplateResult {
  const { words, id, command } = host;
  const { isLong, isTooLong, said } = lengthOf(link, longLink, maxLink, words);
  const field = fieldFor(embed);
  const copyLink = html`
    <button type="button" data-do="copy-scenario-link" aria-describedby="${id}-length" ?disabled=${!isReady || isTooLong} @click=${() => command({ do: 'link' })}>${words.copyLink}</button>
    <span class="quiet link-length ${isLong ? 'long' : ''}" id="${id}-length">${isReady ? `${isLong ? '⚠ ' : ''}${said}` : ''}</span>`;
  return html`
    <section aria-labelledby="${id}-give">
      <h3 id="${id}-give">${words.give}</h3>
      <div class="buttons">
        <button type="button" class=${isLong ? 'primary' : ''} data-do="save-scenario" ?disabled=${!isReady} @click=${() => command({ do: 'save' })}>${words.save}</button>
        ${hasLink ? copyLink : nothing}
      </div>
      <div class="author-embed">
        <h4>${words.embed}</h4>
        <div class="buttons">
          ${choice(words.embedIn, 'from', embedding.from, { link: words.embedInLink, file: words.embedInFile }, host)}
          ${choice(words.embedAs, 'controls', embedding.controls, { full: words.embedFull, mini: words.embedMini }, host)}
        </div>
        <textarea readonly rows="3" spellcheck="false" aria-label=${words.embedField} .value=${field.value} placeholder=${field.placeholder} @focus=${(event: Event) => (event.target as HTMLTextAreaElement).select()}></textarea>
        <div class="buttons">
          <button type="button" data-do="copy-scenario-embed" ?disabled=${embed === null} @click=${() => command({ do: 'embed' })}>${words.copyEmbed}</button>
          ${embedding.from === 'file' ? html`<span class="quiet">${words.embedFileHint(file)}</span>` : nothing}
        </div>
      </div>
    </section>`;
}

function choice<K extends keyof Embedding>(
  label: string,
  name: K,
  value: Embedding[K],
  options: Record<Embedding[K], string>,
  { command }: ExportHost,
): TemplateResult {
  const change = (event: Event) =>
    command({ do: 'embedding', embedding: { [name]: (event.target as HTMLSelectElement).value } });
  return html`<label class="author-choice">${label} <select name=${name} @change=${change}>
    ${Object.entries<string>(options).map(([key, text]) => html`<option value=${key} .selected=${key === value}>${text}</option>`)}
  </select></label>`;
}
