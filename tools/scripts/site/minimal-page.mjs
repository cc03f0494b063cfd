// The Vite plugin that serves minimal.html and minimal.js as they are written, because visitors read and copy them.

import { readFileSync } from 'node:fs';
import { at, sourceOf } from '../build/paths.mjs';
import { forDevServer } from './page.mjs';

/** @param {string} name */
const read = (name) => readFileSync(at('www', name), 'utf8');

/** @type {import('vite').Plugin} */
export const minimalPage = {
  name: 'minimal-page',
  generateBundle() {
    for (const fileName of ['minimal.html', 'minimal.js'])
      this.emitFile({ type: 'asset', fileName, source: read(fileName) });
  },
  configureServer({ middlewares }) {
    middlewares.use('/minimal.html', (_, response) =>
      response.writeHead(200, { 'Content-Type': 'text/html' }).end(forDevServer(read('minimal.html'))),
    );
  },
  // The development server has no built engine.js.
  resolveId: (id, importer) =>
    id === './engine.js' && importer?.endsWith('/www/minimal.js') ? sourceOf('engine') : null,
};
