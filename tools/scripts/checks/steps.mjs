// The table of checks: which command runs each one, and what must be there first.

import { SUPPORTED, supportedGo } from '../../../course/go-test/cli/toolchain.mjs';
import { goFormat } from './go-checks.mjs';
import * as rust from './rust-checks.mjs';
import { scriptTypes } from './script-types.mjs';
import * as web from './web-checks.mjs';

/**
 * `test` is `npm test`, `ci` is `npm run test:ci`, `group` is `npm test -- GROUP`, and `full` is `npm run test:full`.
 * Only `full` uses the release build.
 *
 * @typedef {'test' | 'ci' | 'group' | 'full'} Command
 */

export const GROUPS = /** @type {const} */ (['lint', 'rust', 'web', 'e2e', 'package', 'firefox']);

/**
 * @typedef {object} Step
 * @property {string} name
 * @property {(typeof GROUPS)[number]} group
 * @property {Command[]} commands
 * @property {import('./needs.mjs').Need[]} needs
 * @property {(() => Promise<string | void>) | { skipped: string }} run
 *   Resolves to the output of a test runner, if it is one. A step that cannot run says why.
 */

/** @type {(...columns: [Step['name'], Step['group'], Step['commands'], Step['needs'], Step['run']]) => Step} */
const row = (name, group, commands, needs, run) => ({ name, group, commands, needs, run });

/**
 * The two lanes run side by side, each in its order, because a compiler or a bundler often keeps only one core busy.
 *
 * @returns {Step[][]}
 */
// biome-ignore format: one line for each row
function lanes() {
  const noGo = supportedGo() ? undefined : { skipped: `there is no ${SUPPORTED} on the path` };
  const notOptimised = { skipped: 'those of a quick build are not optimised. `npm run test:full` and `npm run test:dist` check them' };
  return [
    [
      row('tests of raft-core',                 'rust',    ['test', 'group'],         [],                               rust.coreTests),
      row('raft-core without std',              'rust',    ['test', 'group', 'full'], [],                               rust.noStd),
      row('tests of raft-sim',                  'rust',    ['ci', 'group'],           ['raft-sim'],                     rust.simTests),
      row('tests inside the crates',            'rust',    ['ci', 'group'],           [],                               rust.unitTests),
      row('Rust doc tests',                     'rust',    ['ci', 'group'],           [],                               () => rust.docTests(false)),
      row('Rust tests, with the slow ones',     'rust',    ['full'],                  ['raft-sim'],                     rust.allTests),
      row('Rust doc tests',                     'rust',    ['full'],                  [],                               () => rust.docTests(true)),
      row('tests of xtask',                     'rust',    ['ci', 'group', 'full'],   [],                               rust.xtaskTests),
      row('Rust documentation',                 'rust',    ['full'],                  [],                               rust.documentation),
      row('fuzz targets',                       'rust',    ['full'],                  [],                               rust.fuzzTargets),
      row('Cargo.lock is up to date',           'lint',    ['ci', 'group', 'full'],   [],                               rust.lockFile),
      row('cargo fmt',                          'lint',    ['ci', 'group', 'full'],   ['lints'],                        rust.format),
      row('clippy',                             'lint',    ['ci', 'group'],           ['lints'],                        () => rust.clippyHost(false)),
      row('clippy',                             'lint',    ['full'],                  ['lints'],                        () => rust.clippyHost(true)),
      row('clippy for xtask',                   'lint',    ['ci', 'group', 'full'],   ['lints'],                        rust.clippyXtask),
      row('the engine with its own features',   'lint',    ['ci', 'group', 'full'],   [],                               rust.checkShippedFeatures),
      row('clippy for wasm',                    'lint',    ['ci', 'group', 'full'],   ['lints'],                        rust.clippyWasm),
      row('clippy for the peer of the checker', 'lint',    ['full'],                  ['lints'],                        rust.lintBenchmarkPeer),
    ],
    [
      row('biome',                              'lint',    ['ci', 'group', 'full'],   ['npm'],                          web.lint),
      row('gofmt',                              'lint',    ['ci', 'group', 'full'],   [],                               noGo ?? goFormat),
      row('TypeScript types',                   'web',     ['ci', 'group', 'full'],   ['wasm'],                         web.types),
      row('types in tools/scripts/ and bin/',   'web',     ['ci', 'group', 'full'],   ['wasm'],                         scriptTypes),
      row('basic unit tests',                   'web',     ['test', 'group'],         ['site'],                         web.basicUnitTests),
      row('other unit tests',                   'web',     ['ci', 'group'],           ['site'],                         web.otherUnitTests),
      row('unit tests at their full size',      'web',     ['full'],                  ['site'],                         web.allUnitTests),
      ...(noGo ? [row('the unit tests of go-test', 'web', ['ci', 'group', 'full'], [], noGo)] : []),
      row('basic browser tests',                'e2e',     ['test', 'group'],         ['site', 'chromium'],             web.basicInChromium),
      row('other quick browser tests',          'e2e',     ['ci', 'group'],           ['site', 'raft-sim', 'shell'],    web.otherQuickInShell),
      row('the budgets of the wasm modules',    'e2e',     ['ci', 'group'],           [],                               notOptimised),
      row('quick browser tests',                'e2e',     ['full'],                  ['site', 'raft-sim', 'chromium'], web.quickInChromium),
      row('slow browser tests',                 'e2e',     ['full'],                  ['site', 'raft-sim', 'shell'],    web.slowInShell),
      row('the package in other projects',      'package', ['ci', 'group'],           ['site', 'shell'],                web.quickInConsumers),
      row('the package in other projects',      'package', ['full'],                  ['site', 'raft-sim', 'chromium'], web.allInConsumers),
      ...(noGo ? [row('the package tests of go-test', 'package', ['ci', 'group', 'full'], [], noGo)] : []),
      row('quick browser tests in Firefox',     'firefox', ['full'],                  ['site', 'raft-sim', 'firefox'],  () => web.inFirefox(false)),
      row('all browser tests in Firefox',       'firefox', ['group'],                 ['site', 'raft-sim', 'firefox'],  () => web.inFirefox(true)),
    ],
  ];
}

/**
 * The lanes of a command.
 *
 * @param {Command} command
 * @param {readonly string[]} [groups] Only the steps of these.
 * @returns {Step[][]}
 */
export const lanesOf = (command, groups = GROUPS) =>
  lanes().map((lane) => lane.filter((step) => step.commands.includes(command) && groups.includes(step.group)));
