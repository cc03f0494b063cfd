// Everything that must be there before the site or the tests can run.

import { installPackages } from './packages.mjs';
import { requireNode, requireRust } from './prerequisites.mjs';
import { together } from './step.mjs';
import { buildWasm, fetchCrates } from './wasm.mjs';
import { wasmToolchain } from './wasm-toolchain.mjs';

/**
 * Packages and the engine; what is there already is left alone.
 *
 * @param {import('./wasm.mjs').BuildOptions} [options]
 */
export async function setUp(options) {
  requireNode();
  await requireRust();
  const toolchain = await wasmToolchain();
  await fetchCrates();
  // Only an optimised build needs a package, wasm-opt.
  if (options?.quick) {
    await together(installPackages, () => buildWasm(toolchain, options));
  } else {
    await installPackages();
    await buildWasm(toolchain, options);
  }
  return toolchain;
}
