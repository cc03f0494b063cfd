// Loads a tool that is written in TypeScript.

import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { threadId } from 'node:worker_threads';
import { at, generated } from './paths.mjs';

/**
 * Node cannot run the TypeScript sources, so they are bundled. That takes a second, so no bundle is kept.
 *
 * @param {string} entry Relative to the repository's root.
 * @returns {Promise<import('vite').Rolldown.OutputChunk>}
 */
export async function bundleTool(entry) {
  // In a fresh clone, the packages are installed after this file has been loaded.
  const [{ build, runnerImport }, { lessonFiles }] = await Promise.all([
    import('vite'),
    import('../site/lesson-files.mjs'),
  ]);
  // This plugin imports TypeScript itself.
  /** @type {{ module: typeof import('./core-places.mjs') }} */
  const { module } = await runnerImport(at('tools/scripts/build/core-places.mjs'), { logLevel: 'error' });
  const result = await build({
    configFile: false,
    logLevel: 'error',
    plugins: [lessonFiles, module.corePlaces],
    ssr: { noExternal: true },
    build: { ssr: at(entry), write: false, rolldownOptions: { output: { codeSplitting: false } } },
  });
  return /** @type {import('vite').Rolldown.RolldownOutput} */ (result).output[0];
}

/**
 * Runs a bundle from beside the wasm modules, and resolves to its exports.
 *
 * @param {{ name: string, code: string }} bundle
 */
export async function importBundle({ name, code }) {
  const file = join(generated, `${name}-${process.pid}-${threadId}.mjs`);
  mkdirSync(generated, { recursive: true });
  // Each module names the wasm relative to its own folder.
  writeFileSync(file, code.replace(/(?:\.\.\/)+generated\/(?=raft_)/g, './'));
  try {
    return await import(pathToFileURL(file).href);
  } finally {
    rmSync(file);
  }
}

/** @param {string} entry */
export const loadTool = async (entry) => importBundle(await bundleTool(entry));
