// Everything that must be there before the site or the tests can run.

import { installPackages } from './packages.mjs';
import { requireNode, requireRust } from './prerequisites.mjs';
import { together } from './step.mjs';
import { buildWasm, fetchCrates } from './wasm.mjs';
import { ensureWasmTarget } from './wasm-target.mjs';

/**
 * Packages and the engine; what is there already is left alone.
 *
 * @param {import('./wasm.mjs').BuildOptions} [options]
 */
export async function setUp(options) {
  requireNode();
  await requireRust();
  await ensureWasmTarget();
  await fetchCrates();
  // Only an optimised build needs a package, wasm-opt.
  if (options?.quick) {
    await together(installPackages, () => buildWasm(options));
  } else {
    await installPackages();
    await buildWasm(options);
  }
}
