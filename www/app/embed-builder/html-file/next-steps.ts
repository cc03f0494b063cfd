// The dialog that says how to publish a downloaded file.

import { html, render } from 'lit';
import { frameTag } from '../snippets.js';
import type { Strings } from './strings.js';

/** Hugo drops an iframe from Markdown. `relURL` adds the path under which the site is served. */
const HUGO_SHORTCODE =
  '<iframe src="{{ .Get "src" | relURL }}" title="{{ .Get "title" }}" width="100%" height="{{ .Get "height" }}" frameborder="0" loading="lazy"></iframe>';

export interface SavedFile {
  name: string;
  title: string;
  /** Of its frame, in pixels. */
  height: number;
  bytes: number;
}

export class NextSteps {
  readonly dialog = Object.assign(document.createElement('dialog'), { className: 'next-steps' });

  show(file: SavedFile, t: Strings): void {
    this.dialog.setAttribute('aria-labelledby', 'saved-heading');
    this.#draw(file, t);
    this.dialog.showModal();
  }

  /** `result` is that of the last press of a Copy button. */
  #draw(file: SavedFile, t: Strings, result?: { id: string; text: string }): void {
    const { name, title, height, bytes } = file;
    const size = bytes < 1e6 ? `${Math.round(bytes / 1e3)} kB` : `${(bytes / 1e6).toFixed(1)} MB`;
    // Only a raw string of Hugo's keeps quotes and backslashes.
    const quoted = /["\\]/.test(title) ? `\`${title.replaceAll('`', "'")}\`` : `"${title}"`;
    const step = (id: string, label: string, code: string) => {
      const copy = async () => {
        try {
          await navigator.clipboard.writeText(code);
          this.#draw(file, t, { id, text: t.copied });
        } catch {
          this.dialog.querySelector<HTMLTextAreaElement>(`#${id}`)?.select();
          this.#draw(file, t, { id, text: t.notCopied });
        }
      };
      return html`
        <li>
          <label id="${id}-label" for=${id}>${label}</label>
          <div class="copyable">
            <textarea id=${id} readonly rows="3" spellcheck="false" .value=${code}></textarea>
            <button type="button" aria-describedby="${id}-label" @click=${copy}>${t.copy}</button>
          </div>
          <p class="quiet" role="status">${result?.id === id ? result.text : ''}</p>
        </li>`;
    };
    render(
      html`
        <header>
          <h2 id="saved-heading">${t.saved(name, size)}</h2>
          <button type="button" @click=${() => this.dialog.close()}>${t.close}</button>
        </header>
        <p>${t.aboutFile}</p>
        <ol>
          <li>${t.upload}</li>
          ${step('file-frame', t.paste, frameTag(name, title, height))}
        </ol>
        <details>
          <summary>${t.hugo}</summary>
          <ol>
            <li>${t.hugoFolder}</li>
            ${step('hugo-shortcode', t.hugoShortcode, HUGO_SHORTCODE)}
            ${step('hugo-line', t.hugoLine, `{{< raft src="${name}" title=${quoted} height="${height}" >}}`)}
          </ol>
        </details>
        <p class="quiet">${t.onlyPictures}</p>`,
      this.dialog,
    );
  }
}
