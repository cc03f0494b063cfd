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
 * @param {import('vite').Plugin[]} [plugins] For virtual modules that only this tool imports.
 * @returns {Promise<import('vite').Rolldown.OutputChunk>}
 */
export async function bundleTool(entry, plugins = []) {
  // In a fresh clone, the packages are installed after this file has been loaded.
  const [{ build }, { lessonFiles }] = await Promise.all([import('vite'), import('../site/lesson-files.mjs')]);
  const result = await build({
    configFile: false,
    logLevel: 'error',
    plugins: [lessonFiles, ...plugins],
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

/** @param {Parameters<typeof bundleTool>} args */
export const loadTool = async (...args) => importBundle(await bundleTool(...args));
