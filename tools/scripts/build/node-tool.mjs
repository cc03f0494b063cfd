// Loads a tool that is written in TypeScript.

import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { lessonFiles } from '../site/lesson-files.mjs';
import { at, generated } from './paths.mjs';
import { fingerprint, isCurrent, remember } from './stamp.mjs';

/**
 * Node cannot run the TypeScript sources, so they are bundled first: beside the wasm modules, where the engine looks for them.
 *
 * @param {string} name
 * @param {string} entry
 * @param {string[]} inputs The paths whose changes outdate the bundle.
 */
export async function loadTool(name, entry, inputs) {
  const file = join(generated, `${name}.mjs`);
  const print = fingerprint([...inputs, 'www/src/generated/glue.js', 'www/src/generated/workshop-glue.js']);
  if (!isCurrent(name, print, [file])) {
    const { build } = await import('vite');
    await build({
      configFile: false,
      logLevel: 'error',
      plugins: [lessonFiles],
      ssr: { noExternal: true },
      build: {
        ssr: at(entry),
        outDir: generated,
        emptyOutDir: false,
        rolldownOptions: { output: { entryFileNames: `${name}.mjs`, codeSplitting: false } },
      },
    });
    remember(name, print);
  }
  return import(pathToFileURL(file).href);
}
