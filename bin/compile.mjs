// The command `compile`.

import { SCENARIO_FILE, withText } from './figures.mjs';

export const operand = { kind: 'file' };

export const options = {};

export const help = {
  usage: 'FILE',
  description: `Prints the scenario in FILE as JSON, which raft-sim runs.\n${SCENARIO_FILE}`,
  example: 'election.raft | raft-sim run -',
};

/** @type {(file: string) => Promise<string>} */
export const run = (file) =>
  withText(file, async (text, recorder) => JSON.stringify(await recorder.compile(text), null, 2), false);
