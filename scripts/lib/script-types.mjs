// Type-checks scripts/ and bin/. Every file is checked, except the JavaScript files that predate the check, which
// tsconfig.scripts.json lists in `exclude`. Do not add to that list.

import { readFileSync } from 'node:fs';
import { at } from './paths.mjs';
import { CommandFailed, runTool } from './run.mjs';

const CONFIG = 'tsconfig.scripts.json';

export async function scriptTypes() {
  try {
    await runTool('tsc', ['--project', CONFIG, '--pretty', 'false'], { from: 'typescript' });
  } catch (error) {
    if (!(error instanceof CommandFailed) || !/error TS\d+/.test(error.output)) throw error;
    const errors = errorsOutside(JSON.parse(readFileSync(at(CONFIG), 'utf8')).exclude, error.output);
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
