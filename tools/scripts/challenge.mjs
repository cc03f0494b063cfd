// npm run challenge -- ID|FILE…: plays challenges, prints the state after each move, and lists what is wrong.
// `--quiet` prints only what is wrong. `--moves=LIST` plays these moves instead of the solution, and `--rule-on` plays with the missing rule.
// `--search=SECONDS` looks for moves with a lower score than the best known one.

import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { loadTool } from './build/node-tool.mjs';
import { at } from './build/paths.mjs';

const { values, positionals: names } = parseArgs({
  allowPositionals: true,
  options: {
    quiet: { type: 'boolean' },
    moves: { type: 'string' },
    'rule-on': { type: 'boolean' },
    search: { type: 'string' },
  },
});
const searchMs = values.search === undefined ? undefined : Number(values.search) * 1000;
if (names.length === 0 || (searchMs !== undefined && !(searchMs > 0))) {
  console.error('usage: npm run challenge -- ID|FILE… [--quiet] [--moves=LIST] [--rule-on] [--search=SECONDS]');
  process.exit(2);
}
const { checkText } = await loadTool('course/challenges/tool.ts');
for (const name of names) {
  const isFile = /\.(ya?ml|json)$/i.test(name);
  const file = isFile
    ? resolve(process.env.INIT_CWD ?? '.', name)
    : at('course/content/challenges', `${name.replace(/^task-/, 'tasks/')}.yaml`);
  /** @type {string[]} */
  let problems = [];
  try {
    if (!values.quiet) console.log(`\n##### ${name}`);
    problems = await checkText(readFileSync(file, 'utf8'), {
      builtIn: isFile ? undefined : name,
      moves: values.moves,
      ruleOn: values['rule-on'],
      searchMs,
      log: values.quiet ? undefined : console.log,
    });
  } catch (error) {
    problems = [error instanceof Error ? error.message : String(error)];
  }
  for (const problem of problems) console.log(`✗ ${name}: ${problem}`);
  if (problems.length > 0) process.exitCode = 1;
  else if (values.moves === undefined && !values['rule-on']) console.log(`✓ ${name}`);
}
