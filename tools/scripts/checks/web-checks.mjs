// Checks of the JavaScript and TypeScript code.

import { runTool } from '../build/run.mjs';

/** What a compiler or linter prints does not count as tests. */
const silent = () => undefined;

export const types = () => runTool('tsc', ['--noEmit'], { from: 'typescript' }).then(silent);

export const lint = () =>
  runTool('biome', ['ci', '--colors=off', '--error-on-warnings', '.'], { from: '@biomejs/biome' }).then(silent);

/** @param {boolean} full */
export const unitTests = (full) =>
  runTool('vitest', ['run', '--project', 'unit', ...(full ? [] : ['--tags-filter', 'not full'])]);

const endToEnd = (...args) => runTool('vitest', ['run', '--project', ...args]);

/**
 * The quick tier takes one path through each feature: the tests with the tag `quick`.
 *
 * @param {boolean} full
 */
export const inChromium = (full) => endToEnd('e2e', ...(full ? [] : ['--tags-filter', 'quick']));

/**
 * The packed tarball, installed outside the repository. The quick tier takes the script tag and Vite.
 *
 * @param {boolean} full
 */
export const inConsumers = (full) => endToEnd('package', ...(full ? [] : ['--tags-filter', 'quick']));

export const inFirefox = () => endToEnd('e2e-firefox', '--tags-filter', 'not chromium');
