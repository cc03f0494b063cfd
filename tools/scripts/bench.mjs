// npm run bench: every number of docs/reference/benchmarks.md, on one machine, in one run.

import { cpus } from 'node:os';
import { at } from './build/paths.mjs';
import { ask, run } from './build/run.mjs';
import { setUp } from './build/setup.mjs';
import { main } from './build/step.mjs';

/** [title, program, arguments]. Quote a figure only with its spread, within a run and between runs. */
const BENCHMARKS = [
  ['raft-core and its peer', 'cargo', ['run', '--quiet', '--release', '-p', 'raft-bench']],
  ['raft-sim, native', 'cargo', ['run', '--quiet', '--release', '-p', 'raft-sim', '--', 'bench']],
  ['The explorer', process.execPath, [at('tools/scripts/bench-explorer.mjs')]],
  ['Growth', process.execPath, [at('tools/scripts/bench-growth.mjs')]],
  ['raft-sim, wasm under Node', process.execPath, [at('tools/scripts/bench-wasm.mjs')]],
  ['The linearizability checker and its peer', process.execPath, [at('tools/scripts/bench-checker.mjs')]],
  ['Checker and explorer, native and wasm', process.execPath, [at('tools/scripts/bench-workshop.mjs')]],
  ['The grader', process.execPath, [at('tools/scripts/bench-grader.mjs')]],
  ['The page', process.execPath, [at('tools/scripts/bench-page.mjs')]],
  ['Baking', process.execPath, [at('tools/scripts/bench-bake.mjs')]],
  ['Sizes', process.execPath, [at('tools/scripts/sizes.mjs')]],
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
