// Which scenario version a text has (docs/reference/compatibility.md).

import type { Script, Statement } from '../script.js';

/** The version that the first release of the text form wrote. */
export const FIRST_VERSION = 2;
/** That of a text or of JSON in place that names none. It never changes, so that a published text keeps its story. */
export const DEFAULT_VERSION = 3;
export const LATEST_VERSION = 5;

const LATER_STATEMENTS: readonly Statement['type'][] = [
  'splitVote',
  'healLink',
  'healServer',
  'drop',
  'hold',
  'deliver',
  'log',
  'highlight',
  'waitForEntry',
  'waitForServer',
  'waitForTerm',
  'waitForMessage',
  'addLearner',
  'promote',
  'demote',
  'change',
];

/** Whether the text may have been written for the first release of the text form. */
export const mayHaveFirstVersion = ({ settings, statements }: Script): boolean =>
  settings.version === undefined && !settings.names && !settings.spares && !statements.some(isLater);

function isLater(statement: Statement): boolean {
  if ('waits' in statement && statement.waits === false && !('key' in statement)) return true;
  if (statement.type === 'cut') return statement.isOneWay;
  return 'isLabel' in statement || LATER_STATEMENTS.includes(statement.type);
}
