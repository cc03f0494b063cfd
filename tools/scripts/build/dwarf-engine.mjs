// Lets `npm start -- --dwarf` serve the debug engine with DWARF in place of the one in dist/, which stays as it is.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { explanation } from './step.mjs';
import { DEBUG } from './wasm.mjs';

/** The glue is the same with and without DWARF. */
const CONTENT_TYPES = new Map([
  [`/${DEBUG.stem}_bg.wasm`, 'application/wasm'],
  [`/${DEBUG.stem}_bg.wasm.map`, 'application/json'],
]);

export class DwarfEngine {
  /** Why the engine cannot be served. `raft.stepInto` puts it into its error. */
  #reason = 'The debug engine with DWARF is still being built. Try again when npm start reports it.';
  /** @type {Map<string, Buffer>} */
  #files = new Map();

  /** @type {import('vite').Connect.NextHandleFunction} */
  middleware = (request, response, next) => {
    const path = request.url?.split('?')[0] ?? '';
    // As behind a login, the service worker then leaves its stored files alone, among which may be the other debug engine.
    if (path === '/build-id.txt') return void response.writeHead(403, { 'Cache-Control': 'no-store' }).end();
    const type = CONTENT_TYPES.get(path);
    if (!type) return next();
    const file = this.#files.get(path);
    if (file) response.writeHead(200, { 'Content-Type': type, 'Cache-Control': 'no-store' }).end(file);
    else response.writeHead(503, this.#reason, { 'Cache-Control': 'no-store' }).end(this.#reason);
  };

  /**
   * Builds the engine. If that fails, the rest of the site is still served.
   *
   * @param {() => Promise<unknown>} build
   * @param {string} folder Where `build` puts the files.
   */
  async complete(build, folder) {
    try {
      await build();
      for (const path of CONTENT_TYPES.keys()) this.#files.set(path, readFileSync(join(folder, path)));
    } catch (error) {
      console.error(explanation(error));
      this.#reason = 'The debug engine with DWARF could not be built. See the output of npm start.';
    }
  }
}
