// The code for the figure, with the choices that change only the code.

import { html, nothing, type TemplateResult } from 'lit';
import { copyText } from '../../src/util/clipboard.js';
import { download } from '../../src/util/download.js';
import { fileName } from '../../src/util/file-name.js';
import type { Language } from '../../src/util/language.js';
import { appearanceOf } from './appearance.js';
import type { BuiltFigure } from './choices.js';
import { checkbox, segmented, select } from './fields.js';
import { nameOf } from './file-names.js';
import { obstacleIn } from './html-file/format.js';
import { STRINGS as PUBLISHING } from './html-file/strings.js';
import type { Preview } from './preview.js';
import { dataUrl, type Format, snippet } from './snippets.js';
import type { Strings } from './strings.js';

export interface Output {
  format: Format;
  poster: keyof Strings['posters'];
  isRecorded: boolean;
  /** Where the site's files are served from. */
  site: string;
  notice: 'copied' | 'notCopied' | null;
}

export interface OutputContext {
  t: Strings;
  language: Language;
  /** In the language of the figure. */
  linkText: string;
  title: string;
  figure: BuiltFigure | null;
  preview: Preview;
  output: Output;
  change(change: Partial<Output>): void;
  showPicture(): void;
  downloadFile(): void;
}

const LOCAL = /^https?:\/\/(localhost|127\.0\.0\.1|\[::1\])[:/]/;
/** Matches a host name without a scheme, which a browser takes for a folder. */
const BARE_HOST = /^(localhost|\d+(\.\d+){3}|([\p{L}\d-]+\.)+\p{L}{2,})(:\d+)?\//u;

export function outputView({
  t,
  language,
  linkText,
  title,
  figure,
  preview,
  output,
  change,
  showPicture,
  downloadFile,
}: OutputContext): TemplateResult {
  const { format, notice } = output;
  const advice = PUBLISHING[language];
  const loaded = preview.status === 'ready' ? preview.loaded : null;
  const posterKind = format === 'html' ? output.poster : format === 'image' ? 'file' : 'none';
  const posterName = fileName(nameOf(figure, loaded?.scenario), false, 'svg');
  const poster = { file: posterName, inline: loaded && dataUrl(loaded.poster), none: null }[posterKind];
  const site = output.site.trim().replace(/\/?$/, '/');
  const recorded = output.isRecorded ? (loaded?.recorded ?? null) : null;
  const code =
    figure && loaded
      ? snippet(format, {
          figure,
          site,
          title,
          // The picture of a captioned run may show another caption than the one at which it opens.
          alt: format === 'image' && figure.link ? title : (loaded.caption ?? title),
          linkText,
          poster,
          recorded,
          height: loaded.height,
          fit: loaded.fit,
          appearance: appearanceOf(figure, language),
        })
      : '';

  async function copy(): Promise<void> {
    const isCopied = await copyText(code);
    if (!isCopied) document.querySelector<HTMLTextAreaElement>('#code')?.select();
    change({ notice: isCopied ? 'copied' : 'notCopied' });
  }
  const savePoster = () => download(new Blob([loaded?.poster ?? ''], { type: 'image/svg+xml' }), posterName);
  const localWarning =
    figure && obstacleIn(figure.attributes)
      ? html`<div class="code-warning" role="status"><p>${advice.localWithoutFile}</p></div>`
      : warning(advice.local, advice.downloadInstead, downloadFile, !loaded);

  return html`
    ${segmented('format', t.code, t.formats, format, (format) => change({ format }))}
    <p class="quiet">${t.about[format]}</p>
    ${LOCAL.test(site) ? localWarning : nothing}
    <textarea id="code" readonly wrap=${posterKind === 'inline' ? 'off' : 'soft'} spellcheck="false" aria-label=${t.code} .value=${code}
      placeholder=${preview.status === 'failed' ? t.broken : ''}></textarea>
    <div class="actions">
      <button type="button" data-do="copy" ?disabled=${code === ''} @click=${copy}>${t.copy}</button>
      ${format === 'image' ? html`<button type="button" data-do="show-picture" @click=${showPicture}>${t.showPicture}</button>` : nothing}
      ${format === 'html' && posterKind === 'file' ? html`<button type="button" data-do="save-poster" ?disabled=${!loaded} @click=${savePoster}>${t.savePoster}</button>` : nothing}
      <span class="quiet" role="status">${notice && t[notice]}</span>
    </div>
    <details>
      <summary>${t.codeOptions}</summary>
      ${format === 'html' ? select('poster', t.poster, Object.entries(t.posters), { value: output.poster }, (poster) => change({ poster: poster as Output['poster'] })) : nothing}
      ${format === 'html' ? checkbox('recorded', t.recorded, { checked: recorded !== null, disabled: loaded?.recorded == null }, (isRecorded) => change({ isRecorded })) : nothing}
      <div class="field">
        <label for="field-site">${t.site}</label>
        <input id="field-site" name="site" type="text" inputmode="url" spellcheck="false" .value=${output.site}
          @input=${(event: Event) => change({ site: (event.target as HTMLInputElement).value })} />
      </div>
    </details>
    ${BARE_HOST.test(site) ? warning(advice.bareHost(`https://${site}`), advice.addHttps, () => change({ site: `https://${site}` })) : nothing}
    ${format === 'html' || format === 'markdown' ? html`<p class="quiet">${t.otherOrigin}</p>` : nothing}
    <p class="quiet">${format === 'image' ? nothing : advice.hugoDropsHtml} ${advice.onlyPictures}</p>`;
}

function warning(message: string, remedy: string, apply: () => void, isDisabled = false): TemplateResult {
  return html`
    <div class="code-warning" role="status">
      <p>${message}</p>
      <button type="button" ?disabled=${isDisabled} @click=${apply}>${remedy}</button>
    </div>`;
}
