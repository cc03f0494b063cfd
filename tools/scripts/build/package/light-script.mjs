// dist/light/: the element's script for a baked site that shows only rings, logs, diagrams and captions.
//
// It has the same sources as dist/raft-playground.js. Its chunks are smaller, because they hold nothing for other entry points.

import { join } from 'node:path';
import { flatImports } from '../flat-imports.mjs';
import { dist } from '../paths.mjs';
import { plainImports } from '../plain-imports.mjs';
import { CSS_TARGET } from '../supported-browsers.mjs';
import { translatedTexts } from '../translated-texts.mjs';
import { bakedFiles, LIGHT_PARTS, sourceOf } from './baked-files.mjs';

/** It takes the place of every module that is left out. No such file exists. */
const ABSENT = 'state/absent';

/** A site without the engine does not look for blocks, unless it calls `renderFences`. So that code is loaded on demand. */
const FENCES = 'element/fences';
const LAZY_FENCES = 'element/lazy-fences';

/** @type {Record<string, string>} */
const REPLACED = {
  [sourceOf(ABSENT)]: "import { pageError } from '../model/reasons.js'; throw pageError('noEngine', {});",
  [sourceOf(LAZY_FENCES)]: `let fences;
    export const isHiddenFence = (element) => fences?.isHiddenFence(element) ?? false;
    export async function followFences(root) {
      fences ??= await import('./fences.js');
      fences.followFences(root);
    }`,
  // These are used only with the engine's runs.
  [sourceOf('shell/debug')]: 'export const debug = () => {};',
  [sourceOf('state/playback/plain')]: 'export class PlainPlayback {}',
  // A baked figure has a recording of its own.
  [sourceOf('state/built-in-runs')]: "export const packedRun = async () => undefined; export const textOf = () => '';",
};

const KEPT = new Set([...Object.values(LIGHT_PARTS).flat(), FENCES].map(sourceOf));

/** @type {import('vite').Plugin} */
const onlyLightParts = {
  name: 'only-light-parts',
  enforce: 'pre',
  async resolveId(id, importer, { kind }) {
    if (kind !== 'dynamic-import') return id.endsWith('/fences.js') ? sourceOf(LAZY_FENCES) : null;
    const { id: file = '' } = (await this.resolve(id, importer)) ?? {};
    return KEPT.has(file) || file.includes('/panels/drawings/') ? file : sourceOf(ABSENT);
  },
  load: (id) => REPLACED[id],
};

export async function writeLightScript() {
  const { build } = await import('vite');
  const parts = { ...LIGHT_PARTS, 'on-demand:script': [ABSENT, FENCES] };
  await build({
    configFile: false,
    logLevel: 'error',
    publicDir: false,
    plugins: [onlyLightParts, plainImports, flatImports, translatedTexts, bakedFiles(parts)],
    resolve: { alias: [{ find: /^lit$/, replacement: 'lit/html.js' }] },
    build: {
      outDir: join(dist, 'light'),
      emptyOutDir: true,
      cssTarget: CSS_TARGET,
      modulePreload: false,
      rolldownOptions: {
        input: sourceOf('raft-playground'),
        preserveEntrySignatures: 'exports-only',
        output: {
          entryFileNames: '[name].js',
          chunkFileNames: 'assets/light-[name]-[hash].js',
          // Each group also takes what its modules import, unless an earlier one has that.
          codeSplitting: {
            groups: [
              { name: 'script', test: /\/src\/raft-playground\.ts$/ },
              { name: 'figure', test: /\/shell\/recorded-figure\.ts$|\/i18n\/(numbers|ranges)\.ts$/ },
              { name: 'drawings', test: /\/panels\/drawings\/(panel|parts|term-at)\.ts$/ },
            ],
          },
        },
      },
    },
  });
}
