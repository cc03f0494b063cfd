// `npm test`, `npm run test:ci` and `npm run test:full`: sets up what is missing, and runs the steps that checks/steps.mjs
// lists for the command. nightly.mjs has the slowest checks.
//
// A run ends with the times of its steps, and then counts the tests, each other check as one: "412 passed, 0 failed".
// Only advice on a failed set-up follows that line.

import { requireNode, requireRust, requireUnix } from './build/prerequisites.mjs';
import { explanation, Missing, together } from './build/step.mjs';
import { fetchCrates } from './build/wasm.mjs';
import { ensureWasmTarget } from './build/wasm-target.mjs';
import { provider } from './checks/needs.mjs';
import { GROUPS, lanesOf } from './checks/steps.mjs';
import { Tally } from './checks/tally.mjs';

const LEFT_OUT =
  'Left out: format, lint, types, and the other Rust, unit, browser and package tests. `npm run test:ci` runs them.';

const [first, ...rest] = process.argv.slice(2);
const command = first === '--full' ? 'full' : first === '--ci' ? 'ci' : first === undefined ? 'test' : 'group';
const groups = command === 'group' ? process.argv.slice(2) : rest;

const unknown = groups.filter((asked) => !GROUPS.some((group) => group === asked));
if (unknown.length > 0) {
  console.error(`there is no group of checks named ${unknown.join(', ')}: choose among ${GROUPS.join(', ')}`);
  process.exit(2);
}

const tally = new Tally();
const provide = provider(command === 'full');

/**
 * A failed set-up ends the lane, because the steps that follow would only fail for the same reason.
 *
 * @param {import('./checks/steps.mjs').Step[]} lane
 */
async function runLane(lane) {
  for (const { name, needs, run } of lane) {
    for (const need of needs) await provide(need);
    if (typeof run === 'function') await tally.check(name, run);
    else tally.skip(name, run.skipped);
  }
}

async function checks() {
  requireUnix();
  requireNode();
  await requireRust();
  await ensureWasmTarget();
  await fetchCrates();
  const lanes = lanesOf(command, groups.length > 0 ? groups : GROUPS);
  if (lanes.flat().length === 0)
    throw new Missing(`This command has no such step. Run \`npm test -- ${groups.join(' ')}\`.`);
  await together(...lanes.map((lane) => () => runLane(lane)));
  if (command === 'test') console.log(`\n${LEFT_OUT}`);
}

const setUpFailure = await checks().then(() => null, explanation);
if (setUpFailure !== null) tally.failed += 1;
tally.report();
if (setUpFailure !== null) console.log(`\n${setUpFailure}`);
process.exitCode = tally.failed > 0 ? 1 : 0;
