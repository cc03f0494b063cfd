// Child processes, none of which outlives the command.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, mkdirSync, openSync } from 'node:fs';
import { join } from 'node:path';

/** @typedef {{ code: number | null, signal: string | null, outputFile: string, errorFile: string }} Exit */

/** @type {Set<import('node:child_process').ChildProcess>} */
const children = new Set();

/**
 * Runs a program to its end. Its output and its temporary files go into `folder`.
 *
 * @param {string} command
 * @param {string[]} args
 * @param {{ folder: string, cwd?: string, env?: NodeJS.ProcessEnv }} options
 * @returns {Promise<Exit>}
 */
export async function runChild(command, args, { folder, cwd = folder, env }) {
  mkdirSync(folder, { recursive: true });
  const outputFile = join(folder, 'stdout');
  const errorFile = join(folder, 'stderr');
  const files = [outputFile, errorFile].map((file) => openSync(file, 'w'));
  const child = spawn(command, args, {
    cwd,
    env: { ...process.env, PWD: cwd, TMPDIR: folder, ...env },
    stdio: ['ignore', ...files],
    // In its own process group, Go can be killed together with its compilers.
    detached: true,
  });
  for (const file of files) closeSync(file);
  children.add(child);
  const [code, signal] = await once(child, 'exit').finally(() => children.delete(child));
  return { code, signal, outputFile, errorFile };
}

export function killChildren() {
  for (const { pid } of children) {
    try {
      if (pid) process.kill(-pid, 'SIGKILL');
    } catch {
      // It has just ended.
    }
  }
}
