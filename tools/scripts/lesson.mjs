// npm run lesson -- ID…: plays lessons, prints the state at each step, and lists what is wrong.
// `--quiet` prints only what is wrong. `--trace=RUN` prints the state after each line of a run's script instead.

import { readFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { runnerImport } from 'vite';
import { loadTool } from './build/node-tool.mjs';
import { at } from './build/paths.mjs';
import { readLesson } from './site/lesson-files.mjs';

const { values, positionals: ids } = parseArgs({
  allowPositionals: true,
  options: { quiet: { type: 'boolean' }, trace: { type: 'string' } },
});
if (ids.length === 0) {
  console.error('usage: npm run lesson -- ID… [--quiet] [--trace=RUN]');
  process.exit(2);
}
// The plugin imports TypeScript, so Vite loads it.
/** @type {{ module: typeof import('./build/core-places.mjs') }} */
const { module } = await runnerImport(at('tools/scripts/build/core-places.mjs'), { logLevel: 'error' });
const { checkLesson, traceScript } = await loadTool('course/lesson-check/tool.ts', [module.corePlaces]);
for (const id of ids) {
  /** @type {string[]} */
  let problems = [];
  try {
    const json = readFileSync(at('scenarios', `${id}.json`), 'utf8');
    if (!values.quiet) console.log(`\n##### ${id}`);
    if (values.trace) await traceScript(json, values.trace, console.log);
    else problems = await checkLesson(json, readLesson(id), values.quiet ? undefined : console.log);
  } catch (error) {
    problems = [error instanceof Error ? error.message : String(error)];
  }
  for (const problem of problems) console.log(`✗ ${id}: ${problem}`);
  if (problems.length > 0) process.exitCode = 1;
  else if (!values.trace) console.log(`✓ ${id}`);
}
