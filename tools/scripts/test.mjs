// Sets up what is missing, and runs checks. nightly.mjs has the slowest ones.
//
// Without arguments (`npm test`), it runs the tests with the tag `basic`. `--ci` runs the rest of the quick tier, and the
// slow unit tests at their size for CI, all on the quick build. `--full` runs the full tier, which is the gate of a release.
// `npm test -- rust web` runs these groups, whole: lint, rust, web, e2e, package, firefox.
// The group slow-unit is the slow unit tests at their full size, on the optimised engine.
// Browser tests start after the last compiler has ended, so that they never compete for the processor.
// The last line counts the tests, each other check as one: "412 passed, 0 failed". Only advice on a failure follows it.

import { SUPPORTED, supportedGo } from '../../course/go-test/cli/toolchain.mjs';
import { buildPackage } from './build/package.mjs';
import { installPackages } from './build/packages.mjs';
import { ensureRustComponents, requireNode, requireRust, requireUnix } from './build/prerequisites.mjs';
import { buildSite } from './build/site.mjs';
import { explanation, stepTimes, together } from './build/step.mjs';
import { buildWasm, fetchCrates } from './build/wasm.mjs';
import { ensureWasmTarget } from './build/wasm-target.mjs';
import {
  BASIC_CRATE,
  basicBrowserTests,
  basicUnitTests,
  otherBrowserTests,
  otherUnitTests,
} from './checks/basic-tests.mjs';
import { ensureBrowser } from './checks/browsers.mjs';
import { goFormat } from './checks/go-checks.mjs';
import * as rust from './checks/rust-checks.mjs';
import { scriptTypes } from './checks/script-types.mjs';
import { Tally } from './checks/tally.mjs';
import { timeTable } from './checks/time-table.mjs';
import * as web from './checks/web-checks.mjs';

const QUICK_GROUPS = ['lint', 'rust', 'web', 'e2e', 'package'];
const FULL_GROUPS = [...QUICK_GROUPS, 'firefox'];
const GROUPS = [...FULL_GROUPS, 'slow-unit'];
const full = ['--full', 'slow-unit'].some((argument) => process.argv.includes(argument));
const isBasic = process.argv.length <= 2;
const isRest = process.argv.includes('--ci') && !full;
const asked = process.argv.slice(2).filter((argument) => !['--full', '--ci'].includes(argument));
const chosen = asked.length > 0 ? asked : full ? FULL_GROUPS : QUICK_GROUPS;
/** @param {string[]} groups */
const wanted = (...groups) => groups.some((group) => chosen.includes(group));

const tally = new Tally();

async function lint() {
  await tally.check('Cargo.lock is up to date', rust.lockFile);
  await tally.check('cargo fmt', rust.format);
  await tally.check('biome', web.lint);
  if (supportedGo()) await tally.check('gofmt', goFormat);
  await tally.check('clippy', () => rust.clippyHost(full));
  await tally.check('clippy for xtask', rust.clippyXtask);
  await tally.check('the engine with the features that ship', rust.checkShippedFeatures);
  await tally.check('clippy for wasm', rust.clippyWasm);
  if (full) await tally.check('clippy for the peer of the checker', rust.lintBenchmarkPeer);
}

async function native() {
  const crate = isRest ? 'raft-sim' : undefined;
  await tally.check('Rust tests', () => rust.tests(full, crate));
  if (!full) await tally.check('tests inside raft-sim/src', () => rust.simUnitTests(crate));
  await tally.check('Rust doc tests', () => rust.docTests(full, crate));
  await tally.check('tests of xtask', rust.xtaskTests);
  if (!isRest) await tally.check('raft-core without std', rust.noStd);
  if (!full) return;
  await tally.check('Rust documentation', rust.documentation);
  await tally.check('fuzz targets', rust.fuzzTargets);
}

async function scripts() {
  await tally.check('TypeScript types', web.types);
  await tally.check('types in tools/scripts/ and bin/', scriptTypes);
  await tally.check('unit tests', isRest ? otherUnitTests : () => web.unitTests(full));
}

async function browsers() {
  // Some tests compare the page with the command-line program. The Rust tests build it too.
  if (!wanted('rust') && (wanted('e2e', 'firefox') || (full && wanted('package')))) await rust.buildRaftSim(full);
  if (wanted('e2e', 'package')) await ensureBrowser('chromium');
  if (wanted('e2e')) await tally.check('end-to-end tests in Chromium', isRest ? otherBrowserTests : web.inChromium);
  if (wanted('e2e') && full) await tally.check('the other end-to-end tests', web.inHeadlessShell);
  if (wanted('package')) await tally.check('the package in other projects', () => web.inConsumers(full));
  if (wanted('firefox')) {
    await ensureBrowser('firefox');
    await tally.check('end-to-end tests in Firefox', () => web.inFirefox(asked.includes('firefox')));
  }
}

async function basicChecks() {
  await together(
    async () => {
      await tally.check('tests of raft-core', () => rust.tests(false, BASIC_CRATE));
      await tally.check('doc tests of raft-core', () => rust.docTests(false, BASIC_CRATE));
      await tally.check('raft-core without std', rust.noStd);
    },
    async () => {
      await installPackages();
      await buildWasm({ quick: true });
      await buildSite().then(buildPackage);
      await tally.check('unit tests', basicUnitTests);
    },
  );
  await ensureBrowser('chromium');
  await tally.check('end-to-end tests in Chromium', basicBrowserTests);
  console.log(
    '\nLeft out: format, lint, types, the tests of raft-sim, and the other unit, browser and package tests. `npm run test:ci` runs them.',
  );
}

async function groupChecks() {
  await ensureRustComponents();
  const needsBrowser = wanted('e2e', 'package', 'firefox');
  // Compilers and bundlers often keep only one core busy, so two lines of work run side by side.
  await together(
    async () => wanted('rust') && native(),
    async () => {
      await installPackages();
      if (wanted('web', 'slow-unit') || needsBrowser) await buildWasm({ quick: !full });
      if (needsBrowser) await buildSite().then(buildPackage);
      if (wanted('web')) await scripts();
      if (wanted('web') ? isRest : wanted('slow-unit'))
        await tally.check('slow unit tests', () => web.slowUnitTests(full));
      // Last, since clippy would wait for the lock that the build of the Rust tests holds.
      if (wanted('lint')) await lint();
    },
  );
  if (needsBrowser) await browsers();
  if (wanted('lint', 'web', 'slow-unit', 'package') && !supportedGo())
    console.log(`- gofmt, go vet and the tests of go-test: skipped, they need ${SUPPORTED} on the path`);
}

async function checks() {
  requireUnix();
  requireNode();
  await requireRust();
  await ensureWasmTarget();
  await fetchCrates();
  await (isBasic ? basicChecks : groupChecks)();
}

const unknown = chosen.filter((group) => !GROUPS.includes(group));
if (unknown.length > 0) {
  console.error(`there is no group of checks named ${unknown.join(', ')}: choose among ${GROUPS.join(', ')}`);
  process.exit(2);
}

// Without what could not be set up, the checks that follow would only fail for the same reason.
const setUpFailure = await checks().then(() => null, explanation);
if (setUpFailure !== null) tally.failed += 1;
console.log(`\n${timeTable(stepTimes, performance.now())}`);
console.log(`\n${tally.passed} passed, ${tally.failed} failed`);
if (setUpFailure !== null) console.log(`\n${setUpFailure}`);
process.exitCode = tally.failed > 0 ? 1 : 0;
