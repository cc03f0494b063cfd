// The dialog that says how to put a downloaded file into the author's blog.

import { html, nothing, render, type TemplateResult } from 'lit';
import { live } from 'lit/directives/live.js';
import { copyText } from '../../../src/util/clipboard.js';
import type { Language } from '../../../src/util/language.js';
import { segmented } from '../fields.js';
import { type BlogChoice, storeChoice, storedChoice } from './blog-choice.js';
import { BLOGS, type Blog, type BlogId, type SavedFile, type Step, sourceOf, stepsFor } from './blogs.js';
import { type Address, forNextFile, isLocal, parseAddress } from './file-address.js';
import { STRINGS, type Strings } from './strings.js';

export interface Download extends SavedFile {
  bytes: number;
}

export class NextSteps {
  readonly dialog = Object.assign(document.createElement('dialog'), { className: 'next-steps' });
  #choice: BlogChoice = { blog: 'html', address: '', fileName: '' };
  /** The result of the last press of a Copy button. */
  #copied: { step: number; isCopied: boolean } | null = null;

  show(file: Download, language: Language): void {
    const { blog, address, fileName } = storedChoice() ?? this.#choice;
    this.#choice = { blog, address: forNextFile(address, fileName, file.name), fileName: file.name };
    this.#copied = null;
    this.dialog.setAttribute('aria-labelledby', 'saved-heading');
    this.#draw(file, language);
    this.dialog.showModal();
  }

  #draw(file: Download, language: Language): void {
    const t = STRINGS[language];
    const { name, bytes } = file;
    const size = bytes < 1e6 ? `${Math.round(bytes / 1e3)} kB` : `${(bytes / 1e6).toFixed(1)} MB`;
    const blog = BLOGS[this.#choice.blog];
    const names = Object.fromEntries(Object.entries(BLOGS).map(([id, one]) => [id, one.name[language]]));
    const address = parseAddress(this.#choice.address, name);
    const src = sourceOf(blog, name, address);
    const host = guessedHost(this.#choice.address, address);
    const problem = problemOf(blog, address, src);

    const choose = (changed: Partial<BlogChoice>) => {
      this.#choice = { ...this.#choice, ...changed };
      this.#copied = null;
      storeChoice(this.#choice);
      this.#draw(file, language);
    };
    const copy = async (step: number, code: string) => {
      const isCopied = await copyText(code);
      this.#copied = { step, isCopied };
      this.#draw(file, language);
      if (!isCopied) this.dialog.querySelector<HTMLTextAreaElement>(`#step-code-${step}`)?.select();
    };
    const stepView = ({ text, code }: Step, step: number) => {
      if (code === undefined) return html`<li>${withCode(text[language])}</li>`;
      const result = this.#copied?.step === step && (this.#copied.isCopied ? t.copied : t.notCopied);
      return html`
        <li>
          <label id="step-${step}" for="step-code-${step}">${withCode(text[language])}</label>
          <div class="copyable">
            <textarea id="step-code-${step}" readonly rows="3" spellcheck="false" placeholder=${t.needsAddress} .value=${code}></textarea>
            <button type="button" aria-describedby="step-${step}" ?disabled=${code === ''} @click=${() => copy(step, code)}>${t.copy}</button>
          </div>
          <p class="quiet" role="status">${result || nothing}</p>
        </li>`;
    };
    render(
      html`
        <header>
          <h2 id="saved-heading">${t.saved(name, size)}</h2>
          <button type="button" @click=${() => this.dialog.close()}>${t.close}</button>
        </header>
        <p class="quiet">${t.aboutFile}</p>
        <h3>${t.blog}</h3>
        ${segmented<string>('blog', t.blog, names, this.#choice.blog, (id) => choose({ blog: id as BlogId }))}
        <div class="field">
          <label for="file-address">${blog.publish ? t.pathOrAddress : t.fullAddress}</label>
          <input id="file-address" type="text" inputmode="url" spellcheck="false" autocapitalize="off" autocomplete="off"
            aria-describedby="about-address" placeholder=${t.example(blog.publish ? '/blog/' : `https://example.org/${name}`)}
            .value=${live(this.#choice.address)}
            @input=${(event: Event) => choose({ address: (event.target as HTMLInputElement).value })} />
          <div id="about-address">
            <p class="quiet">${withCode(blog.aboutAddress[language])}</p>
            <div role="status">
              ${src === null ? nothing : html`<p class="quiet">${withCode(t.loadsFrom(src))}</p>`}
              ${host ? html`<p class="quiet">${withCode(t.guessedHost(host))}</p>` : nothing}
              ${problem ? html`<p class="code-warning">${t.addressProblems[problem]}</p>` : nothing}
            </div>
          </div>
        </div>
        <ol>${stepsFor(blog, file, address).map(stepView)}</ol>
        <p class="quiet">${t.onlyPictures}</p>`,
      this.dialog,
    );
  }
}

function problemOf(blog: Blog, address: Address, src: string | null): keyof Strings['addressProblems'] | null {
  if (address.kind === 'empty') return null;
  if (address.kind === 'invalid') return 'invalid';
  if (!blog.publish && address.origin === '') return 'noHost';
  if (!src?.startsWith('http')) return null;
  return isLocal(address.origin) ? 'local' : src.startsWith('http:') ? 'insecure' : null;
}

/** The host of an address that was typed without a scheme. It may be a folder with a name such as `notes.md`. */
function guessedHost(typed: string, address: Address): string | null {
  const isGuessed = 'origin' in address && address.origin !== '' && !/^\s*(https?:|\/\/)/i.test(typed);
  return isGuessed ? new URL(address.origin).host : null;
}

const withCode = (text: string): (string | TemplateResult)[] =>
  text.split('`').map((part, at) => (at % 2 ? html`<code>${part}</code>` : part));
