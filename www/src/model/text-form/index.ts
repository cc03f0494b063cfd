// The text form of a scenario: one action or caption per line. Loaded on first use.

import { RaftError } from '../../engine/error.js';
import { withServerNames } from '../../engine/failure.js';
import type { Scenario } from '../../engine.js';
import { joinedTerms } from './advice/warnings.js';
import { type Compiled, Compiler } from './compiler/compile.js';
import { FIRST_VERSION, mayHaveFirstVersion } from './compiler/versions.js';
import { inLine, reworded } from './parser/line.js';
import { textError } from './reasons.js';
import type { IgnoredGroups, Script } from './script.js';

export { refuseJoinedComment } from './advice/line-ends.js';
export { withoutButtons } from './parser/buttons.js';
export { ignoredOptions } from './parser/option-lines.js';
export { parse, refuseAdditions } from './parser/parse.js';

/** The scenario that a parsed text describes, and how to display it. */
export async function compileText(script: Script): Promise<Compiled> {
  const { names } = script.settings;
  try {
    return await compileInSomeVersion(script);
  } catch (error) {
    const misread = error instanceof RaftError && misreadLine(script, error);
    if (misread) throw inLine(misread.line, textError('ignoredGroups', { read: misread.read, meant: misread.meant }));
    const joined = joinedTerms(script.statements);
    if (joined && error instanceof RaftError && error.reason?.match(/^logs(?!TooLarge)/)) {
      const { line, word, meant } = joined;
      throw reworded(error, inLine(line, textError('logsRunTogether', { word, meant }), word));
    }
    if (!names || !(error instanceof RaftError)) throw error;
    const details = { ...Object(error.details), names };
    details.word &&= withServerNames(details.word, names);
    throw new RaftError(error.code, withServerNames(error.message, names), details, error);
  }
}

/** The line whose ignored groups cause this error. Logs that were joined also leave the cluster too few servers. */
function misreadLine({ ignoredGroups = [], settings }: Script, error: RaftError): IgnoredGroups | undefined {
  const lacksServer = error.reason === 'notInCluster' && settings.servers === undefined;
  if (!lacksServer && error.reason !== 'oneGroup' && !/^(logs|noTie)/.test(error.reason ?? '')) return undefined;
  return ignoredGroups.find(
    ({ line, read }) => line === Object(error.details).line || (lacksServer && read.startsWith('logs')),
  );
}

/** A text that compiled once is never an error. If it fails in both versions, the error is that of the default one. */
async function compileInSomeVersion(script: Script): Promise<Compiled> {
  try {
    return await new Compiler(script).run();
  } catch (error) {
    if (!(error instanceof RaftError) || error.code === 'panic' || !mayHaveFirstVersion(script)) throw error;
    if (error.reason === 'textRunTooLong' && isFarTooLong(script, Object(error.details).line)) throw error;
    const settings = { ...script.settings, version: FIRST_VERSION };
    return new Compiler({ ...script, settings }).run().catch(() => Promise.reject(error));
  }
}

/** Whether most of the waiting is still to come after `line`, so that the text passes the limit in either version. */
function isFarTooLong({ statements }: Script, line: number): boolean {
  const waits = statements.filter((one) => one.type === 'wait');
  return waits.reduce((balance, one) => balance + (one.line > line ? one.ms : -one.ms), 0) > 0;
}

export const scenarioOf = async (script: Script): Promise<Scenario> => (await compileText(script)).scenario;
