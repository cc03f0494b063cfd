// Checks of the JavaScript and TypeScript code.

import { relative } from 'node:path';
import { at, root } from '../build/paths.mjs';
import { runTool } from '../build/run.mjs';
import { ensureBrowser, findBrowser } from './browsers.mjs';

export const QUICK_UNIT_TESTS = 'not full and not nightly';
/** Without the tag `release`, seeded tests have their size for CI: see www/testing/sized.ts. */
export const SLOW_UNIT_TESTS_IN_CI = 'full and not release and not nightly';

/** What a compiler or linter prints does not count as tests. */
const silent = () => undefined;

export const types = () => runTool('tsc', ['--noEmit'], { from: 'typescript' }).then(silent);

export const lint = () => lintFiles(['.']);

/** @param {string[]} paths */
export const lintFiles = (paths) =>
  runTool('biome', ['ci', '--colors=off', '--error-on-warnings', '--no-errors-on-unmatched', ...paths], {
    from: '@biomejs/biome',
  }).then(silent);

/**
 * Runs the tests of one project of vitest.config.ts.
 *
 * @param {string} project
 * @param {string} tags Which of them, as in `quick and not chromium`.
 * @param {string[]} [args]
 * @param {Record<string, string>} [env]
 */
export const vitest = (project, tags, args = [], env = {}) =>
  runVitest(['run', '--project', project, '--tags-filter', tags, ...args], env);

/** @type {(args: string[], env?: Record<string, string>) => Promise<string>} */
const runVitest = (args, env = {}) =>
  runTool('vitest', [...args, '--reporter=default', `--reporter=${at('tools/scripts/checks/failure-reporter.mjs')}`], {
    env,
    echo: /^failed: /,
    title: ['vitest', ...args.map((arg) => (arg.includes(' ') ? `'${arg}'` : arg))].join(' '),
  });

/** The quick unit tests that import one of these files, or are among them. @param {string[]} files */
export const relatedUnitTests = (files) =>
  runVitest([
    ...['related', ...files, '--run', '--project', 'unit', '--tags-filter', QUICK_UNIT_TESTS],
    '--reporter=./tools/scripts/checks/slow-tests-reporter.mjs',
  ]);

/** The test files that have slow tests too. @param {string} output Of `relatedUnitTests`. */
export const filesWithSlowTests = (output) =>
  [...output.matchAll(/^slow: (.+)$/gm)].map(([, file]) => relative(root, file)).sort();

/** @param {boolean} full */
export const unitTests = (full) => vitest('unit', full ? 'not nightly' : QUICK_UNIT_TESTS);

/** @param {boolean} full */
export const slowUnitTests = (full) => vitest('unit', full ? 'full and not nightly' : SLOW_UNIT_TESTS_IN_CI);

/** One path through each feature, in the whole Chromium: the tests with the tag `quick`. */
export const inChromium = () => vitest('e2e', 'quick');

/** The other browser tests. They use the whole Chromium only where its headless shell cannot be had. */
export async function inHeadlessShell() {
  await ensureBrowser('shell').catch(() => {});
  return vitest('e2e', 'not quick and not nightly', [], { CHROME_PATH: findBrowser('shell') ?? '' });
}

/**
 * The packed tarball, installed outside the repository. The quick tier takes the script tag and one test of each command.
 *
 * @param {boolean} full
 */
export const inConsumers = (full) => vitest('package', full ? 'not nightly' : 'quick');

/** @param {boolean} all Otherwise the quick tests, which leaves the others to the nightly tier. */
export const inFirefox = (all) => vitest('e2e-firefox', all ? 'not chromium' : 'quick and not chromium');
