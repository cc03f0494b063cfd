// dist/raft-playground.css: the optional style sheet for pages with figures.

import { readFileSync } from 'node:fs';
import { at } from '../build/paths.mjs';

/** The element's own size rules, rewritten for the time before its script has run, and the page's rules. */
function pageStyles() {
  const read = (/** @type {string} */ name) => readFileSync(at('www/src/element', name), 'utf8');
  const [hostRules = ''] = read('size.css').split('\n.poster');
  const sizes = hostRules.replace(/:host\(\s*([^{]*)\)/g, 'raft-playground:not(:defined)$1');
  return `@media (scripting: enabled) {\n${sizes}}\n${read('page.css')}`
    .replace(/\/\*[\s\S]*?\*\//g, '')
    .replace(/\n\s*/g, ' ')
    .trim();
}

const NAME = 'raft-playground.css';
const IMPORT = `@import "${NAME}";`;

/**
 * Emits the sheet. The site's own pages get it with `@import "raft-playground.css"`.
 *
 * @type {import('vite').Plugin}
 */
export const pageStyleSheet = {
  name: 'page-style-sheet',
  enforce: 'pre',
  transform: (code, id) =>
    /\.css($|\?)/.test(id) && code.includes(IMPORT)
      ? { code: code.replace(IMPORT, pageStyles), map: { mappings: '' } }
      : null,
  generateBundle() {
    this.emitFile({ type: 'asset', fileName: NAME, source: pageStyles() });
  },
};
