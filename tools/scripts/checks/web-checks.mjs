// Checks of the JavaScript and TypeScript code.

import { runTool } from '../build/run.mjs';

/** What a compiler or linter prints does not count as tests. */
const silent = () => undefined;

export const types = () => runTool('tsc', ['--noEmit'], { from: 'typescript' }).then(silent);

export const lint = () =>
  runTool('biome', ['ci', '--colors=off', '--error-on-warnings', '.'], { from: '@biomejs/biome' }).then(silent);

/**
 * Runs the tests of one project of vitest.config.ts.
 *
 * @param {string} project
 * @param {string} tags Which of them, as in `quick and not chromium`.
 * @param {string[]} [args]
 */
export const vitest = (project, tags, args = []) =>
  runTool('vitest', ['run', '--project', project, '--tags-filter', tags, ...args]);

/** @param {boolean} full */
export const unitTests = (full) => vitest('unit', full ? 'not nightly' : 'not full and not nightly');

/**
 * The quick tier takes one path through each feature: the tests with the tag `quick`.
 *
 * @param {boolean} full
 */
export const inChromium = (full) => vitest('e2e', full ? 'not nightly' : 'quick');

/**
 * The packed tarball, installed outside the repository. The quick tier takes the script tag and Vite 8.
 *
 * @param {boolean} full
 */
export const inConsumers = (full) => vitest('package', full ? 'not nightly' : 'quick');

/** @param {boolean} all Otherwise the quick tests, which leaves the others to the nightly tier. */
export const inFirefox = (all) => vitest('e2e-firefox', all ? 'not chromium' : 'quick and not chromium');
