// For `npm run dev`: rebuilds the engine when its Rust changes, and tells the open pages (www/app/dev.ts).

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { listFolder } from './folders.mjs';
import { at, generated } from './paths.mjs';
import { explanation } from './step.mjs';

const SOURCES = ['raft-core/src', 'raft-sim/src', 'raft-wasm/src', 'raft-node-wasm/src'].map((folder) => at(folder));
/** Long enough for an editor to write all the files of one change. */
const QUIET_MS = 200;

/** @typedef {import('../../../www/app/dev.js').EngineStatus} EngineStatus */

/** The files of a build, and the source that it was built from, by their paths. */
export function readBuild() {
  const engine = listFolder(generated).filter((name) => /(\.wasm|\.map|glue\.js)$/.test(name));
  const core = listFolder(at('raft-core/src'), { recursive: true }).filter((it) => it.endsWith('.rs'));
  const paths = [...engine.map((name) => join(generated, name)), ...core.map((name) => at('raft-core/src', name))];
  return new Map(paths.map((path) => [path, readFileSync(path)]));
}

/**
 * Pages get the files of the last complete build from memory, so they never see a failed or half-finished one.
 *
 * @param {{ build(isOutdated: () => boolean): Promise<void>, read?: typeof readBuild }} options
 *   `isOutdated` tells whether the source has changed again since the build began.
 * @returns {import('vite').Plugin}
 */
export function devEngine({ build, read = readBuild }) {
  let files = read();
  /** @type {EngineStatus} */
  let status = { state: 'ready', build: Date.now() };

  /** @param {import('vite').ViteDevServer} server */
  function rebuildOnChange({ watcher, ws, moduleGraph }) {
    let changes = 0;
    let building = Promise.resolve();
    /** @param {Partial<EngineStatus>} change */
    const report = (change) => {
      status = { ...status, ...change };
      ws.send('engine:status', status);
    };
    /** @param {() => boolean} isOutdated */
    async function rebuild(isOutdated) {
      if (isOutdated()) return;
      try {
        await build(isOutdated);
        if (isOutdated()) return;
        const [before, built] = [files, read()];
        files = built;
        moduleGraph.invalidateAll();
        const isSame = [...built].every(([path, bytes]) => before.get(path)?.equals(bytes));
        report({ state: 'ready', build: isSame ? status.build : status.build + 1 });
      } catch (error) {
        console.error(explanation(error));
        if (!isOutdated()) report({ state: 'failed', output: explanation(error) });
      }
    }
    ws.on('engine:ask', (_, client) => client.send('engine:status', status));
    watcher.add(SOURCES).on('all', (_, path) => {
      if (!path.endsWith('.rs')) return;
      const change = ++changes;
      report({ state: 'building' });
      setTimeout(() => (building = building.then(() => rebuild(() => change !== changes))), QUIET_MS);
    });
  }

  return {
    name: 'dev-engine',
    enforce: 'pre',
    // Vite would reload the page for each file that a build writes.
    config: () => ({ server: { watch: { ignored: ['**/src/generated/**'] } } }),
    configureServer(server) {
      rebuildOnChange(server);
      server.middlewares.use('/src/generated', (request, response, next) => {
        const name = /^\/(\w+\.wasm(\.map)?)$/.exec(request.url ?? '')?.[1];
        const bytes = name && files.get(join(generated, name));
        if (!bytes) return next();
        const type = name.endsWith('.map') ? 'application/json' : 'application/wasm';
        response.writeHead(200, { 'Content-Type': type, 'Cache-Control': 'no-store' }).end(bytes);
      });
    },
    load: (id) => (id.endsWith('glue.js') ? files.get(join(id))?.toString() : null),
    // For core-places.mjs, which only Vite's configuration can import.
    api: { readSource: (/** @type {string} */ path) => String(files.get(path) ?? '') },
    transformIndexHtml: () => [{ tag: 'script', attrs: { type: 'module', src: '/app/dev.ts' } }],
  };
}
