// The command `record`.

import { existsSync, mkdirSync, realpathSync, writeFileSync } from 'node:fs';
import { basename, dirname } from 'node:path';
import { FigureError, SCENARIO_FILE, withText } from './figures.mjs';
import { UsageError } from './input.mjs';
import { urlPath } from './url-path.mjs';

/** @import { Values } from './command.mjs' */

export const operand = { kind: 'file' };

export const options = {
  out: { value: 'RUN', help: 'Write the recorded run to this JSON file instead of into the HTML' },
  url: { value: 'URL', help: 'Where your site serves that file, if the guess from its path is wrong' },
};

export const help = {
  usage: 'FILE [--out RUN [--url URL]]',
  description: `Runs the scenario in FILE, and prints the HTML of a figure that plays it without the engine.
A long run shows its progress on the standard error.
${SCENARIO_FILE}`,
  example: 'election.raft > election.html',
};

/** @type {(file: string, values: Values<typeof options>) => Promise<string>} */
export function run(file, { out, url }) {
  if (!out && (out !== undefined || url !== undefined))
    throw new UsageError('--out needs a file, and --url needs --out');
  if (out && existsSync(file) && existsSync(out) && realpathSync(file) === realpathSync(out))
    throw new FigureError(`${file} is the scenario; choose another file for the recorded run`);
  return withText(file, async (text, recorder) => {
    const { attributes, recording } = await recorder.record(text, (line) => console.error(`raft-playground: ${line}`));
    const { source = '' } = attributes;
    if (!out) return recorder.markup(attributes, source);
    mkdirSync(dirname(out), { recursive: true });
    writeFileSync(out, recording);
    const recorded = url || urlPath(dirname(out)) + encodeURIComponent(basename(out));
    return recorder.markup({ ...attributes, recorded }, source);
  });
}
