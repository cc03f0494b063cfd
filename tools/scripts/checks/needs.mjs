// What a check needs before it can run. Each thing is set up once, when the first check asks for it.

import { buildPackage } from '../build/package.mjs';
import { installPackages } from '../build/packages.mjs';
import { ensureRustComponents } from '../build/prerequisites.mjs';
import { buildSite } from '../build/site.mjs';
import { buildWasm } from '../build/wasm.mjs';
import { ensureBrowser, tryHeadlessShell } from './browsers.mjs';
import { buildRaftSim } from './rust-checks.mjs';

/** @typedef {'lints' | 'npm' | 'wasm' | 'site' | 'raft-sim' | 'chromium' | 'shell' | 'firefox'} Need */

/**
 * Returns a function that resolves when a thing is there.
 *
 * @param {boolean} full Whether the checks are those of `npm run test:full`.
 * @returns {(need: Need) => Promise<unknown>}
 */
export function provider(full) {
  /** @type {Record<Need, () => Promise<unknown>>} */
  const setUps = {
    lints: ensureRustComponents,
    npm: installPackages,
    wasm: () => provide('npm').then(() => buildWasm({ quick: !full })),
    site: () => provide('wasm').then(buildSite).then(buildPackage),
    'raft-sim': () => buildRaftSim(full),
    chromium: () => ensureBrowser('chromium'),
    shell: () => provide('chromium').then(tryHeadlessShell),
    firefox: () => ensureBrowser('firefox'),
  };
  /** @type {Map<Need, Promise<unknown>>} */
  const begun = new Map();
  /** @type {(need: Need) => Promise<unknown>} */
  const provide = (need) => {
    const setUp = begun.get(need) ?? setUps[need]();
    begun.set(need, setUp);
    return setUp;
  };
  return provide;
}
