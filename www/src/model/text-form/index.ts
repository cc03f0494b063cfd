// The text form of a scenario: one action or caption per line. Loaded on first use.

import { RaftError } from '../../engine/error.js';
import { withServerNames } from '../../engine/failure.js';
import { type Compiled, Compiler } from './compiler/compile.js';
import { FIRST_VERSION } from './compiler/versions.js';
import type { Script } from './script.js';

export { refuseJoinedComment } from './advice/line-ends.js';
export { parse, refuseAdditions } from './parser/parse.js';

/** The scenario that a parsed text describes, and how to display it. */
export async function compileText(script: Script): Promise<Compiled> {
  const { names } = script.settings;
  try {
    return await new Compiler(script).run();
  } catch (thrown) {
    const error = thrown instanceof RaftError ? withVersionHint(thrown, script) : thrown;
    if (!names || !(error instanceof RaftError)) throw error;
    const details = { ...Object(error.details), names };
    details.word &&= withServerNames(details.word, names);
    throw new RaftError(error.code, withServerNames(error.message, names), details, error);
  }
}

/** An election can end differently in the first version, so its error says how to choose that. Translations use `args.version`. */
function withVersionHint(error: RaftError, { settings }: Script): RaftError {
  if (settings.version !== undefined || (error.reason !== 'cannotWin' && error.reason !== 'nobodyWins')) return error;
  const message = `${error.message}; a text that worked in an earlier release may need the line "version ${FIRST_VERSION}"`;
  const args = { ...error.args, version: String(FIRST_VERSION) };
  return new RaftError(error.code, message, error.details, { reason: error.reason, args });
}
