import { html, nothing, render, type TemplateResult } from 'lit';
import type { ExportFormat } from '../../analysis/index.js';
import { FIGURES } from '../../store/commands/figure-command.js';
import { fieldFor } from '../../ui/controls/field.js';
import { figureButtons } from '../../ui/graphics/buttons.js';
import { lengthOf } from '../../ui/length.js';
import { adopt } from '../../ui/sheet.js';
import { type PanelHost, PanelView } from '../../ui/view.js';
import css from './share.css?inline';

export interface ShareState {
  /** There is a page that can open a link. */
  hasLink: boolean;
  /** The link, once it is known. */
  link: string | null;
  /** Some apps truncate longer links. */
  longLink: number;
  /** Longer links cannot be opened. */
  maxLink: number;
  /** HTML that embeds the run. */
  embed: string | null;
  /** The URL of the Embed page with this run, if there is a site. */
  builder: string | null;
  /** The element is the site's Sandbox. On any other page, the Embed page opens in a new tab. */
  isOnSite: boolean;
  /** An earlier release has stored the draft of a scenario, and no list of recent runs offers it. */
  hasDraft: boolean;
  formats: readonly ExportFormat[];
  /** The export that is in progress. */
  making: ExportFormat | null;
  /** The "modified Raft" label. Empty if no safety rule was off. */
  modified: string;
}

/** Exports a run as a link, a file or HTML, and opens a run from a file. */
export class ShareView extends PanelView {
  constructor(host: PanelHost) {
    super(host);
    adopt(this.root, css);
  }

  update(state: ShareState): void {
    const words = this.t.share;
    render(
      html`
        ${state.modified === '' ? nothing : html`<p class="modified-mark">${words.modified(state.modified)}</p>`}
        ${state.hasLink ? this.#link(state) : nothing}
        ${this.#post(state)}
        <section>
          <div class="share-row">
            <button type="button" data-do="save-recording" draggable="true" @dragstart=${this.#onDrag} @click=${() => this.emit('share', { do: 'recording' })}>${words.saveRecording}</button>
            <button type="button" class="ghost" data-do="open-file" title=${words.openText} @click=${() => this.root.querySelector<HTMLInputElement>('input[type="file"]')?.click()}>${words.openFile}</button>
            ${state.hasDraft ? html`<button type="button" class="ghost" @click=${() => this.emit('share', { do: 'draft' })}>${words.saveDraft}</button>` : nothing}
            <input type="file" hidden aria-label=${words.openFile} @change=${this.#onFile} />
          </div>
          <p class="quiet">${words.recordingText}</p>
        </section>
        <details>
          <summary>${words.exports}</summary>
          <ul class="share-files">${state.formats.map((format) => this.#format(format, state.making))}</ul>
          <p class="quiet">${words.untilNow}</p>
        </details>
        ${this.#figures()}
        ${this.#embed(state)}
      `,
      this.root,
    );
  }

  #link({ link, longLink, maxLink }: ShareState): TemplateResult {
    const words = this.t.share;
    const { isLong, isTooLong, said } = lengthOf(link, longLink, maxLink, words);
    const field = fieldFor(isTooLong ? null : link);
    return html`
      <section>
        <div class="share-row">
          <input type="text" readonly spellcheck="false" aria-label=${words.linkField} aria-describedby="${this.id}-length" .value=${field.value} placeholder=${field.placeholder} @focus=${select} />
          <button type="button" data-do="copy-link" ?disabled=${link === null || isTooLong} @click=${() => this.emit('share', { do: 'link' })}>${words.copy}</button>
          ${isLong ? html`<button type="button" data-do="save-instead" @click=${() => this.emit('share', { do: 'recording' })}>${words.saveRecording}</button>` : nothing}
        </div>
        <p class="quiet link-length" id="${this.id}-length">${link === null ? words.measuring : said}</p>
      </section>`;
  }

  #post({ builder, isOnSite }: ShareState): TemplateResult | typeof nothing {
    if (builder === null) return nothing;
    const words = this.t.share;
    return html`
      <section>
        <a class="button primary" data-do="build-figure" href=${builder} target=${isOnSite ? '_self' : '_blank'} rel="noopener">${words.post}</a>
        <p class="quiet">${words.postText}</p>
      </section>`;
  }

  #figures(): TemplateResult {
    const words = this.t.share;
    return html`
      <details>
        <summary>${words.figures}</summary>
        <ul class="share-files">
          ${FIGURES.map(
            (of) => html`
              <li>
                <span class="group">${figureButtons(this.t, of, (command) => this.emit('figure', command))}</span>
                <span>${words.view[of]}</span>
              </li>`,
          )}
        </ul>
        <p class="quiet">${words.otherFigures}</p>
      </details>`;
  }

  #format(format: ExportFormat, making: ExportFormat | null): TemplateResult {
    const words = this.t.share;
    return html`
      <li>
        <button type="button" class="small" data-export=${format} aria-label=${words.save(format)} aria-busy=${making === format}
          ?disabled=${making !== null} @click=${() => this.emit('share', { do: 'export', format })}>${format}</button>
        <span>${words.formats[format]}</span>
      </li>`;
  }

  #embed({ embed, maxLink }: ShareState): TemplateResult | typeof nothing {
    if (embed !== null && embed.length > maxLink) return nothing;
    const field = fieldFor(embed);
    const words = this.t.share;
    return html`
      <details>
        <summary>${words.embed}</summary>
        <textarea readonly rows="3" spellcheck="false" aria-label=${words.embedField} .value=${field.value} placeholder=${field.placeholder} @focus=${select}></textarea>
        <div class="share-row">
          <button type="button" data-do="copy-embed" ?disabled=${embed === null} @click=${() => this.emit('share', { do: 'embed' })}>${words.copyEmbed}</button>
        </div>
        <p class="quiet">${words.embedText}</p>
      </details>`;
  }

  readonly #onDrag = ({ dataTransfer }: DragEvent): void => {
    if (dataTransfer) this.emit('share', { do: 'drag', data: dataTransfer });
  };

  readonly #onFile = (event: Event): void => {
    const input = event.target as HTMLInputElement;
    const files = [...(input.files ?? [])];
    // The same file may be chosen again.
    input.value = '';
    if (files.length > 0) this.emit('openFiles', files);
  };
}

function select(event: Event): void {
  (event.target as HTMLInputElement | HTMLTextAreaElement).select();
}
