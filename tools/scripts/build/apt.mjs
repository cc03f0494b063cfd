// Installs Debian packages. In a terminal it asks before it uses sudo. Elsewhere nothing waits for an answer or a password.

import { createInterface } from 'node:readline';
import { ask, run } from './run.mjs';
import { explanation, print } from './step.mjs';

const isInteractive = process.stdin.isTTY && process.stdout.isTTY && !process.env.CI;

/** The command prefix that gives root rights, or `undefined`. */
function asRoot() {
  if (process.getuid?.() === 0) return [];
  if (isInteractive) return ask('sudo', ['--version']) === undefined ? undefined : ['sudo'];
  return ask('sudo', ['-n', 'true']) === undefined ? undefined : ['sudo', '-n'];
}

export const canInstall = () => ask('apt-get', ['--version']) !== undefined && asRoot() !== undefined;

/**
 * Tries to install packages; only call when `canInstall()`. The user may decline and apt may fail, so the caller checks the result
 * and says what is missing.
 *
 * @param {string[]} packages
 */
export async function aptInstall(packages) {
  const prefix = asRoot() ?? [];
  const commands = [['update'], ['install', '-y', '--no-install-recommends', ...packages]];
  print(
    `To install what is missing: ${commands.map((args) => [...prefix, 'apt-get', ...args].join(' ')).join(' && ')}\n`,
  );
  if (isInteractive && prefix.length > 0 && !(await confirm('Run this command?'))) return;
  const [program, ...apt] = [...prefix, 'env', 'DEBIAN_FRONTEND=noninteractive', 'apt-get'];
  try {
    // Two installations at a time wait for each other instead of failing.
    for (const args of commands) await run(program, [...apt, ...args, '-o', 'DPkg::Lock::Timeout=300']);
  } catch (error) {
    print(`${explanation(error)}\n`);
  }
}

/** @param {string} question */
async function confirm(question) {
  print(`${question} [y/N] `);
  if (process.stdin.readableEnded) return false;
  const lines = createInterface({ input: process.stdin });
  const { value = '' } = await lines[Symbol.asyncIterator]().next();
  lines.close();
  return /^y(es)?$/i.test(value.trim());
}
