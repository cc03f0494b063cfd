// The button that saves a post's run as a scenario, and what it has to say afterwards.

import { html, nothing, type TemplateResult } from 'lit';
import { type Language, loadStrings } from '../../src/i18n/index.js';
import { errorText, loadModule } from '../../src/store/failure.js';
import { download } from '../../src/util/download.js';
import { fileName } from '../../src/util/file-name.js';
import { nameOf } from './file-names.js';
import type { Loaded, Preview } from './preview.js';
import { STRINGS } from './strings.js';

export class SaveScenario {
  readonly #preview: Preview;
  readonly #onChange: () => void;
  /** It is shown until the figure changes. */
  #notice: { about: Loaded; text: string } | null = null;

  constructor(preview: Preview, onChange: () => void) {
    this.#preview = preview;
    this.#onChange = onChange;
  }

  button(language: Language): TemplateResult {
    const t = STRINGS[language];
    const { status, loaded } = this.#preview;
    return html`<button type="button" data-do="save-scenario" title=${t.aboutSaveScenario} ?disabled=${status !== 'ready' || !loaded}
      @click=${() => loaded && this.#save(loaded, language)}>${t.saveScenario}</button>`;
  }

  notice(): TemplateResult {
    const text = this.#notice?.about === this.#preview.loaded && this.#notice.text;
    return html`<div class="problems" role="status">${text ? html`<p>${text}</p>` : nothing}</div>`;
  }

  async #save(loaded: Loaded, language: Language): Promise<void> {
    const { figure, address } = loaded.published;
    try {
      const { kind, text } = await (await loadModule(import('./scenario-file.js'))).scenarioFile(address);
      download(
        new Blob([text], { type: 'application/json' }),
        fileName(nameOf(figure, loaded.scenario), false, 'json'),
      );
      this.#notice = kind === 'recording' ? { about: loaded, text: STRINGS[language].savedRecording } : null;
    } catch (error) {
      this.#notice = { about: loaded, text: errorText(error, await loadStrings(language)) };
    }
    this.#onChange();
  }
}
