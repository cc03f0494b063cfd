// Above the editor: the file's buttons, its versions, the banner of a preview, and notices.

import { html, nothing, type TemplateResult } from 'lit';
import type { Language } from '../../../src/i18n/index.js';
import { selectOnce } from '../../../src/ui/controls/select-once.js';
import type { Version } from '../code-store.js';
import { chooseModule } from '../open-module.js';
import type { Page } from '../page.js';
import { STRINGS } from '../strings.js';
import { FILE_NAME, type Preview } from '../workspace.js';

const timeIn = (language: Language, time: number): string =>
  new Date(time).toLocaleString(language, { dateStyle: 'medium', timeStyle: 'medium' });

const versionsMenu = (): HTMLDetailsElement => document.querySelector('#versions') as HTMLDetailsElement;

const picker = (): HTMLInputElement => document.querySelector('#file') as HTMLInputElement;

async function openModule({ workspace }: Page): Promise<void> {
  const chosen = await chooseModule(picker());
  if (chosen) await workspace.openFile(chosen);
}

export function fileBar(page: Page): TemplateResult {
  const t = STRINGS[page.language];
  const { workspace } = page;
  const { store, preview, isModule } = workspace;
  const ownState = store.isSaved ? (store.isStored ? t.saved : t.unchanged) : t.notSaved;
  const open = async () => {
    const file = picker().files?.[0];
    if (file) await workspace.openFile({ file });
    // The same file can then be chosen again.
    picker().value = '';
  };
  return html`<div class="file-bar">
    <p><b>${isModule && preview && 'name' in preview ? preview.name : FILE_NAME}</b> <span id="saved">${isModule ? '' : preview ? t.readOnly : ownState}</span></p>
    <input id="file" type="file" accept=".js,.mjs,.json,.txt,.wasm" hidden @change=${open} />
    <button type="button" class="ghost small" @click=${() => picker().click()}>${t.open}</button>
    <button type="button" class="ghost small" id="open-module" title=${t.openModuleHint} @click=${() => openModule(page)}>${t.openModule}</button>
    <button type="button" class="ghost small" ?hidden=${isModule} @click=${() => workspace.download()}>${t.download}</button>
    <button type="button" class="ghost small" ?hidden=${isModule} @click=${() => workspace.share(page.stage)}>${t.share}</button>
    <details id="versions" @toggle=${page.draw}>
      <summary class="button ghost small">${t.versions}</summary>
      ${versionsMenu()?.open ? versions(page) : nothing}
    </details>
  </div>`;
}

function versions({ workspace, language, draw }: Page): TemplateResult {
  const t = STRINGS[language];
  const choose = (show: () => void) => () => {
    versionsMenu().open = false;
    show();
    workspace.editor?.focus();
  };
  const row = (version: Version) => {
    const { source, time } = version;
    const name = t.version(timeIn(language, time), source.trimEnd().split('\n').length);
    const remove = () => {
      if (!confirm(t.confirmDelete)) return;
      workspace.store.deleteVersion(version);
      versionsMenu().querySelector('summary')?.focus();
      draw();
    };
    return html`<li>
      <button type="button" class="version ghost small" @click=${choose(() => workspace.show({ kind: 'version', source, time }))}>${name}</button>
      <button type="button" class="ghost small" aria-label="${t.delete}: ${name}" @click=${remove}>${t.delete}</button>
    </li>`;
  };
  return html`<div class="menu">
    <p>${t.versionsNote}</p>
    <ul>
      ${workspace.store.versions().map(row)}
      <li><button type="button" class="ghost small" @click=${choose(() => workspace.showStarter())}>${t.starter}</button></li>
    </ul>
  </div>`;
}

function originOf(preview: Preview, language: Language): string {
  const t = STRINGS[language];
  switch (preview.kind) {
    case 'link':
      return t.fromLink;
    case 'failure':
      return t.fromFailureFile(preview.name);
    case 'module':
      return t.moduleOf(Math.ceil(preview.source.length / 1000), timeIn(language, preview.time));
    case 'solution':
      return t.solutionOf(preview.stage);
    case 'version':
      return t.versionOf(timeIn(language, preview.time));
    case 'starter':
      return t.isStarter;
  }
}

function banner(page: Page, preview: Preview): TemplateResult {
  const t = STRINGS[page.language];
  const { workspace } = page;
  const back = () => {
    workspace.show(null);
    workspace.editor?.focus();
  };
  return html`<div class="banner preview">
    <p>${originOf(preview, page.language)} ${t.ownIsKept}</p>
    ${
      preview.kind === 'failure'
        ? html`<button type="button" class="primary" id="replay" @click=${() => page.replay(preview.trial, preview.hash)}>${t.replay}</button>`
        : nothing
    }
    ${
      preview.kind === 'module'
        ? html`<button type="button" class="primary" id="reopen" @click=${() => (preview.handle ? workspace.reopen(preview.handle) : openModule(page))}>${preview.handle ? t.reopen : t.chooseAgain}</button>`
        : nothing
    }
    <button type="button" id="adopt" ?hidden=${workspace.isModule} @click=${() => workspace.adopt()}>${t.adopt}</button>
    <button type="button" id="back" @click=${back}>${t.back}</button>
  </div>`;
}

export function banners(page: Page): TemplateResult {
  const t = STRINGS[page.language];
  const { workspace } = page;
  const { preview, notice, store } = workspace;
  const select = ({ target }: Event) => (target as HTMLInputElement).select();
  const dismiss = () => {
    workspace.notify(null);
    workspace.editor?.focus();
  };
  return html`<div role="status" aria-atomic="false">
    ${store.isSaved ? nothing : html`<div class="banner error not-saved"><p>${t.notSavedNotice}</p></div>`}
    ${preview ? banner(page, preview) : nothing}
    ${
      notice
        ? html`<div class="banner message ${notice.isError ? 'error' : ''}">
          <p>${notice.text(t)}</p>
          ${notice.link ? html`<input readonly aria-label=${t.link} .value=${notice.link} @focus=${select} ${notice.isUncopied ? selectOnce(notice) : nothing} />` : nothing}
          ${notice.undo ? html`<button type="button" @click=${notice.undo}>${t.undo}</button>` : nothing}
          <button type="button" @click=${dismiss}>${t.dismiss}</button>
        </div>`
        : nothing
    }
  </div>`;
}
