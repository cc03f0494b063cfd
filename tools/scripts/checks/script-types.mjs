// Type-checks tools/scripts/ and bin/. Every file is checked, except the JavaScript files that predate the check, which
// tools/tsconfig.scripts.json lists in `exclude`. Do not add to that list.

import { readFileSync } from 'node:fs';
import { posix } from 'node:path';
import { at } from '../build/paths.mjs';
import { CommandFailed, runTool } from '../build/run.mjs';

const CONFIG = 'tools/tsconfig.scripts.json';

export async function scriptTypes() {
  try {
    await runTool('tsc', ['--project', CONFIG, '--pretty', 'false'], { from: 'typescript' });
  } catch (error) {
    if (!(error instanceof CommandFailed) || !/error TS\d+/.test(error.output)) throw error;
    /** @type {{ exclude: string[] }} */
    const { exclude } = JSON.parse(readFileSync(at(CONFIG), 'utf8'));
    const excluded = exclude.map((file) => posix.join('tools', file));
    const errors = errorsOutside(excluded, error.output);
    if (errors !== '') throw new CommandFailed(error.command, 'type errors', errors);
  }
}

/**
 * tsc also reports on an excluded file once a checked one imports it. This leaves those reports out.
 *
 * @param {string[]} excluded
 * @param {string} output Each error starts with `file(line,column): `, and may go on in indented lines.
 */
export function errorsOutside(excluded, output) {
  return output
    .split(/^(?=\S)/m)
    .filter((error) => !excluded.some((file) => error.startsWith(`${file}(`)))
    .join('')
    .trim();
}
