// Checks of the JavaScript and TypeScript code.

import { readFileSync } from 'node:fs';
import { relative } from 'node:path';
import { listFolder } from '../build/folders.mjs';
import { at, root } from '../build/paths.mjs';
import { runTool } from '../build/run.mjs';

const QUICK_UNIT_TESTS = 'not full and not nightly';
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
  [...output.matchAll(/^slow: (.+)$/gm)].map(([, file = '']) => relative(root, file)).sort();

const TEST_FOLDERS = ['www', 'course', 'tools/scripts'];

/**
 * The test files that name a tag. Vitest would import every file to find it, which can take longer than the tests.
 *
 * @param {string} tag
 */
function filesTagged(tag) {
  const pattern = new RegExp(`@module-tag ${tag}\\b|\\btags: (\\[[^\\]]*)?'${tag}'`);
  return TEST_FOLDERS.flatMap((folder) =>
    listFolder(at(folder), { recursive: true }).map((name) => at(folder, name)),
  ).filter((file) => /\.(test|spec)\.ts$/.test(file) && pattern.test(readFileSync(file, 'utf8')));
}

export const basicUnitTests = () => vitest('unit', `basic and ${QUICK_UNIT_TESTS}`, filesTagged('basic'));

/** The other quick tests and the slow ones share one run, and with it their modules and their set-up. */
export const otherUnitTests = () => vitest('unit', `(not basic and ${QUICK_UNIT_TESTS}) or (${SLOW_UNIT_TESTS_IN_CI})`);

export const allUnitTests = () => vitest('unit', 'not nightly');

/** Chromium's headless shell takes about half the time of the whole browser. See www/e2e/support/launch.ts. */
const IN_SHELL = { E2E_SHELL: '1' };

export const basicInChromium = () => vitest('e2e', 'basic and quick', filesTagged('basic'));

export const otherQuickInShell = () => vitest('e2e', 'not basic and quick', [], IN_SHELL);

/** One path through each feature, in the whole browser that users have. */
export const quickInChromium = () => vitest('e2e', 'quick');

export const slowInShell = () => vitest('e2e', 'not quick and not nightly', [], IN_SHELL);

/** The packed tarball, installed outside the repository: the script tag, and one test of each command. */
export const quickInConsumers = () => vitest('package', 'quick', [], IN_SHELL);

export const allInConsumers = () => vitest('package', 'not nightly');

/** @param {boolean} all Otherwise the quick tests, which leaves the others to the nightly tier. */
export const inFirefox = (all) => vitest('e2e-firefox', all ? 'not chromium' : 'quick and not chromium');
