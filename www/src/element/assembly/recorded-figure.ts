// What a recorded figure downloads: the store and the shell without `application.ts`.

// Imported here because the run loader's lazy import would cost another round trip.
import '../../store/sources/recorded-figure.js';
import { figureLook } from '../../figure/layout/figure-look.js';
import { FIGURE_PANELS } from '../../figure/layout/figure-panels.js';
import { styles } from '../../figure/layout/styles.js';
import { type CoreStrings, languageIn, loadStrings } from '../../i18n/index.js';
import type { FigureOptions } from '../../scenario/presentation/figure.js';
import type { LoadedCode } from '../../shell/panel-layout.js';
import { createPanels } from '../../shell/registry.js';

export { mountApp } from './mounted-app.js';

/** Used while an element that is no longer a figure waits for the application's code. */
const FALLBACK_FIGURE: FigureOptions = {
  show: 'ring caption',
  controls: true,
  compare: false,
  loop: false,
  isLesson: false,
  start: null,
  end: null,
};

/** This code has only the strings that a figure needs. The others are loaded on demand. */
export async function loadCode(language: string): Promise<LoadedCode> {
  const { core } = await (languageIn(language) === 'zh'
    ? import('../../i18n/zh/core.js')
    : import('../../i18n/en/core.js'));
  const strings: CoreStrings = { ...core, allWords: () => loadStrings(language) };
  return {
    t: strings,
    look(store, figure) {
      const t = store.named(strings);
      return figureLook(store, figure ?? FALLBACK_FIGURE, t, createPanels(t, FIGURE_PANELS), styles());
    },
  };
}
