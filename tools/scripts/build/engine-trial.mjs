// Plays the built-in scenarios on an edited engine. A step that never ends would freeze a page, which could then not even reload.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { parentPort, Worker, workerData } from 'node:worker_threads';
import { listFolder } from './folders.mjs';
import { at, generated } from './paths.mjs';
import { CommandFailed } from './run.mjs';

const MAX_STEPS = 1_000;
/** For one scenario, which takes some milliseconds. */
const LIMIT_MS = 10_000;

/**
 * Rejects if a scenario does not end or cannot be played. A panic is left to the page, which has a message for it.
 *
 * @param {{ glue?: string, limitMs?: number }} [options]
 * @returns {Promise<void>}
 */
export function tryEngine({ glue = pathToFileURL(join(generated, 'glue.js')).href, limitMs = LIMIT_MS } = {}) {
  const worker = new Worker(new URL(import.meta.url), { workerData: { glue } });
  /** @type {NodeJS.Timeout | undefined} */
  let timer;
  return new Promise((resolve, reject) => {
    worker.on('message', (file) => {
      clearTimeout(timer);
      timer = setTimeout(() => {
        reject(new CommandFailed(`scenarios/${file}`, 'a step does not end. Look for an endless loop in the edit', ''));
        void worker.terminate();
      }, limitMs);
    });
    worker.on('error', reject).on('exit', () => resolve(clearTimeout(timer)));
  });
}

if (workerData?.glue) {
  /** @type {typeof import('../../../www/src/generated/glue.js')} */
  const { createGlue } = await import(workerData.glue);
  const module = await WebAssembly.compile(readFileSync(join(generated, 'raft_wasm_bg.wasm')));
  for (const file of listFolder(at('scenarios'))) {
    if (!file.endsWith('.json')) continue;
    const text = readFileSync(at('scenarios', file), 'utf8');
    // Another design than Raft does not run on the core.
    if (JSON.parse(text).cluster.design) continue;
    parentPort?.postMessage(file);
    try {
      const replaying = createGlue(module).RecordingReplayer.create(true);
      replaying.append(text);
      replaying.finish().runScript(MAX_STEPS);
    } catch (error) {
      if (!(error instanceof WebAssembly.RuntimeError))
        throw new Error(`scenarios/${file}: ${Object(error).message ?? JSON.stringify(error)}`);
    }
  }
}
