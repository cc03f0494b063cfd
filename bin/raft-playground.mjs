#!/usr/bin/env node
// The program `raft-playground`. It finds the command and loads only that one.

import { readFileSync } from 'node:fs';
import { asksFor, findCommand, missingCommand, readArguments } from './arguments.mjs';
import { CommandError, columns, helpOf } from './command.mjs';
import { UsageError } from './input.mjs';
import { nodeAdvice } from './node-version.mjs';

/** @import { Command } from './command.mjs' */

/** @typedef {Record<string, { module: string, summary: string }>} Commands */

/** @type {Commands} */
const FIGURE_COMMANDS = {
  bake: { module: './bake.mjs', summary: 'Turn the raft blocks of a built site into figures' },
  picture: { module: './picture.mjs', summary: "Write a file's figures as SVG or PNG" },
  preview: { module: './preview.mjs', summary: "Show a file's figures in a browser while you edit it" },
  copy: { module: './copy.mjs', summary: 'Copy the files that a page with figures needs into your site' },
  record: { module: './record.mjs', summary: 'Print the HTML of a figure that plays without the engine' },
  compile: { module: './compile.mjs', summary: 'Print a scenario as JSON' },
};

/** @type {Commands} */
const COURSE_COMMANDS = {
  new: { module: '../course/grader/cli/new.mjs', summary: 'Start a project for your own Raft node' },
  grade: { module: '../course/grader/cli/grade.mjs', summary: 'Test your own Raft node' },
  'go-test': {
    module: '../course/go-test/cli/command.mjs',
    summary: "Test an MIT 6.5840 lab by seed, and check Raft's rules",
  },
};

const COMMANDS = { ...FIGURE_COMMANDS, ...COURSE_COMMANDS };

/** @type {(commands: Commands) => string} */
const list = (commands) => columns(Object.entries(commands).map(([name, { summary }]) => [name, summary]));

/**
 * What a user who takes `-v` for "verbose" probably wants.
 *
 * @type {Record<string, string>}
 */
const MORE_OUTPUT = { grade: '--json prints the whole report', 'go-test': "--seed N shows the lab's prints" };

const HELP = `Usage: raft-playground COMMAND [ARGUMENTS]

Commands for figures:
${list(FIGURE_COMMANDS)}

Commands for a course:
${list(COURSE_COMMANDS)}

Options:
  -h, --help     Print this help; after a command, that command's help
  -v, --version  Print the version`;

const { version, engines } = JSON.parse(readFileSync(new URL('../package.json', import.meta.url), 'utf8'));
const args = process.argv.slice(2);
if (args[0] === 'help' || args[0] === 'version') args[0] = `--${args[0]}`;
const advice = nodeAdvice(process.versions.node, engines.node);
/** @type {string | undefined} */
let name;

/** @type {(name: string) => Promise<Command>} */
const load = (name) => import(COMMANDS[name]?.module ?? '');

/** @returns {Promise<string>} What to print. */
async function main() {
  const wantsHelp = asksFor(args, 'help');
  if (!wantsHelp && asksFor(args, 'version')) {
    const named = args.find((arg) => Object.hasOwn(COMMANDS, arg));
    if (named && !args.includes('--version')) {
      const more = MORE_OUTPUT[named] ? `; ${MORE_OUTPUT[named]}` : '';
      console.error(`raft-playground: ${named} did not run, because -v means --version. Remove -v${more}.`);
    }
    return version;
  }
  name = await findCommand(args, Object.keys(COMMANDS), load);
  if (name === undefined) {
    if (wantsHelp) return HELP;
    throw await missingCommand(args, Object.keys(COMMANDS));
  }
  const command = await load(name);
  if (wantsHelp) return helpOf(name, command);
  const { operand, values } = await readArguments(args, name, command);
  return command.run(operand, values);
}

try {
  const report = await main();
  if (report !== '') console.log(report);
  if (process.exitCode && advice) console.error(`raft-playground: ${advice}`);
} catch (error) {
  const { message, syscall, code } = Object(error);
  const isExpected = error instanceof CommandError || syscall || code === 'ERR_ACCESS_DENIED';
  if (!isExpected && !advice) throw error;
  const isUsage = error instanceof UsageError;
  console.error(
    `raft-playground: ${message}${isUsage ? `. See: raft-playground ${name ? `${name} ` : ''}--help` : ''}`,
  );
  if (advice && !isUsage) console.error(`raft-playground: ${advice}`);
  process.exitCode = error instanceof CommandError ? error.exitCode : 1;
}
