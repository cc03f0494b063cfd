// Saves every page the download of Vite's preload helper, which has nothing to preload here.

import { mustMatch } from './must-match.mjs';

const HELPER = 'vite/preload-helper.js';

/**
 * Vite fetches styles and hints before a script that is asked for. Here no script has any, so it need not look.
 *
 * @type {import('vite').Plugin}
 */
export const plainImports = mustMatch([HELPER], (matched) => ({
  name: 'plain-imports',
  enforce: 'pre',
  load(id) {
    if (id !== `\0${HELPER}`) return null;
    matched(HELPER);
    return `export const __vitePreload = (load) => load();
      export const __vitePreloadThunk = (load) => load().then((thunk) => thunk?.());`;
  },
}));
