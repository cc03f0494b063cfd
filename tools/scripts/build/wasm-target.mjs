// The standard library for wasm32-unknown-unknown.

import { existsSync } from 'node:fs';
import { ask } from './run.mjs';
import { addToRust, howToAdd, isFromRustup, TRIPLE } from './rustup.mjs';
import { explanation, Missing, print, step } from './step.mjs';

const DOWNLOAD_LIMIT_MS = 120_000;

function hasTarget() {
  const dir = ask('rustc', ['--print', 'target-libdir', '--target', TRIPLE]);
  return dir !== undefined && existsSync(dir);
}

/** @returns {Promise<void>} */
export const ensureWasmTarget = () =>
  step('wasm target', async (note) => {
    if (hasTarget()) return note('ready');
    if (isFromRustup()) {
      const error = await addToRust('target', [TRIPLE], { timeoutMs: DOWNLOAD_LIMIT_MS });
      if (error) print(`${explanation(error)}\n`);
      if (hasTarget()) return note('installed by rustup');
    }
    throw new Missing(`Rust cannot build for WebAssembly yet: ${howToAdd('target', TRIPLE)}.`);
  });
