// A browser's translation replaces each text node with an element. lit-html updates a text by writing to the node that it expects
// there, so every translated text would stop changing.

import { mustMatch } from './must-match.mjs';

/** The condition under which `ChildPart._commitText` reuses the node after its start marker. Otherwise it inserts a new text node. */
const REUSE = /\?(this\.[\w$]+\.nextSibling)\.data=/g;

/**
 * Makes lit-html reuse only a node that is still a text node. The browser then translates the new text.
 *
 * @type {import('vite').Plugin}
 */
export const translatedTexts = mustMatch([REUSE], (matched) => ({
  name: 'translated-texts',
  apply: 'build',
  transform: {
    filter: { id: /\/lit-html\/lit-html\.js$/ },
    handler(code) {
      if (code.match(REUSE)?.length !== 1)
        this.error('this version of lit-html updates texts differently; adapt REUSE');
      matched(REUSE);
      return { code: code.replace(REUSE, '&&$1?.nodeType===3$&'), map: null };
    },
  },
}));
