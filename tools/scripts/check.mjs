// npm run check: checks what has changed since the last commit, or since the one that is named.

import { existsSync } from 'node:fs';
import { at } from './build/paths.mjs';
import { ensureRustComponents } from './build/prerequisites.mjs';
import { CommandFailed } from './build/run.mjs';
import { setUp } from './build/setup.mjs';
import { main, together } from './build/step.mjs';
import { changedFiles, planChecks } from './checks/changes.mjs';
import * as rust from './checks/rust-checks.mjs';
import { scriptTypes } from './checks/script-types.mjs';
import { Tally } from './checks/tally.mjs';
import * as web from './checks/web-checks.mjs';

const tally = new Tally();

/**
 * @param {string} name
 * @param {() => Promise<string | void>} work
 */
async function check(name, work) {
  let command = '';
  const hasPassed = await tally.check(name, () =>
    work().catch((error) => {
      if (error instanceof CommandFailed) command = error.command;
      throw error;
    }),
  );
  if (!hasPassed && command) console.log(`To repeat it: ${command.startsWith('cargo') ? '' : 'npx '}${command}`);
}

main(async () => {
  const [commit = 'HEAD'] = process.argv.slice(2);
  const files = changedFiles(commit);
  if (files.length === 0) return console.log(`Nothing has changed since ${commit}, so there is nothing to check.`);
  const plan = planChecks(files);
  /** @type {(paths: string[]) => string[]} */
  const existing = (paths) => paths.filter((path) => existsSync(at(path)));
  const [present, tested] = [existing(files), existing(plan.tested)];
  await setUp({ quick: true });
  if (plan.rust) await ensureRustComponents();
  /** @type {string[]} */
  let slowFiles = [];
  const unitTests = async () => {
    const output = await web.relatedUnitTests(tested);
    slowFiles = web.filesWithSlowTests(output);
    return output;
  };
  await together(
    async () => {
      if (present.length > 0) await check('biome', () => web.lintFiles(present));
      if (plan.types) await check('TypeScript types', web.types);
      if (plan.scriptTypes) await check('types in tools/scripts/ and bin/', scriptTypes);
      if (!plan.rust) return;
      await check('cargo fmt', rust.format);
      await check('clippy', () => rust.clippyHost(false));
      await check('tests of raft-core', rust.coreTests);
      await check('tests of raft-sim', rust.simTests);
      if (plan.crateSource) await check('tests inside the crates', rust.unitTests);
      if (plan.xtask) await check('clippy for xtask', rust.clippyXtask);
      if (plan.xtask) await check('tests of xtask', rust.xtaskTests);
    },
    async () => tested.length > 0 && check('unit tests', unitTests),
  );
  tally.report();
  console.log(
    `Left out: ${new Intl.ListFormat('en-GB').format(plan.leftOut)}. \`npm test\` and \`npm run test:ci\` run them.`,
  );
  if (slowFiles.length > 0)
    console.log(
      `CI also runs the slow unit tests. To run those that import what you changed:\n  npx vitest run --project unit --tags-filter '${web.SLOW_UNIT_TESTS_IN_CI}' ${slowFiles.join(' ')}`,
    );
  console.log('The other slow tests run only in `npm run test:full`.');
  process.exitCode = tally.failed > 0 ? 1 : 0;
});
