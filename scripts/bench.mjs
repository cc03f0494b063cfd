// npm run bench: every number of docs/benchmarks.md, on one machine, in one run.

import { cpus } from 'node:os';
import { at } from './lib/paths.mjs';
import { ask, run } from './lib/run.mjs';
import { setUp } from './lib/setup.mjs';
import { main } from './lib/step.mjs';

/** [title, program, arguments]. Quote a figure only with its spread, within a run and between runs. */
const BENCHMARKS = [
  ['raft-core and its peer', 'cargo', ['run', '--quiet', '--release', '-p', 'raft-bench']],
  ['raft-sim, native', 'cargo', ['run', '--quiet', '--release', '-p', 'raft-sim', '--', 'bench']],
  ['The explorer', process.execPath, [at('scripts/bench-explorer.mjs')]],
  ['Growth', process.execPath, [at('scripts/bench-growth.mjs')]],
  ['raft-sim, wasm under Node', process.execPath, [at('scripts/bench-wasm.mjs')]],
  ['The linearizability checker and its peer', process.execPath, [at('scripts/bench-checker.mjs')]],
  ['Checker and explorer, native and wasm', process.execPath, [at('scripts/bench-workshop.mjs')]],
  ['The page', process.execPath, [at('scripts/bench-page.mjs')]],
  ['Sizes', process.execPath, [at('scripts/sizes.mjs')]],
];

main(async () => {
  await setUp();
  const [{ model }, ...others] = cpus();
  console.log(
    `\n${model}, ${others.length + 1} cores · ${ask('rustc', ['--version'])} · Node ${process.versions.node}`,
  );
  for (const [title, program, args] of BENCHMARKS) {
    console.log(`\n## ${title}\n`);
    await run(program, args, { inherit: true });
  }
});
