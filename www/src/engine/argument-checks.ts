import type { Action, Condition, Glue, RuleName } from '../generated/glue.js';
import * as is from './arguments.js';
import { MESSAGE_KINDS, RULE_NAMES } from './catalog/names.js';
import { isErrorShape, RaftError } from './error.js';
import { errorFrom } from './failure.js';
import { messageSelector, type ServerRef, serverId } from './references.js';

// The checks of arguments that are no documents. Rust validates actions, conditions and configurations.

export const id = is.count();
const serverNumber = is.integer(1, is.MAX_SERVERS);
export const server: is.Check<number> = (value, path) => {
  try {
    return serverNumber(value, path);
  } catch (error) {
    throw value === null ? withNullHint(error as RaftError) : error;
  }
};
/** A server's id, its name, or an object that describes it. */
export const serverRef: is.Check<number> = (value, path) => server(serverId(value as ServerRef), path);
const named = is.object({ server: serverRef });
/** The server that a request goes to, if the options name one. */
export const at = (options: { server?: number }): { server?: number } => named(options, 'options');
export const rule: is.Check<RuleName> = (value, path) => {
  const found = RULE_NAMES.find((name) => name === value);
  if (!found)
    throw new RaftError('unknownRule', `${path}: there is no rule ${is.describe(value)}`, {
      path,
      rules: RULE_NAMES,
    });
  return found;
};

export const delivery = is.object({
  kind: is.oneOf(...MESSAGE_KINDS),
  from: server,
  to: server,
  limit: is.integer(0, 1_000_000),
});

/** Says where a `null` in place of a server most likely came from. */
const withNullHint = (error: RaftError): RaftError =>
  new RaftError(error.code, `${error.message}. leader() is null until a leader is elected`, error.details, error);

/** The fields of an action that name a server. */
const SERVER_PATH = /^action\.(server|target|a|b)$/;

/** Adds that hint to the engine's error for an action whose server is `null`. Anything else is returned as it is. */
export function explainNullServer(error: unknown): unknown {
  if (!(error instanceof RaftError)) return error;
  const { got, path } = Object(error.details);
  return got === 'null' && SERVER_PATH.test(path) ? withNullHint(error) : error;
}

/** A copy of an action for the engine, which validates it. Its message may be an object that `messages()` returned. */
export function actionData(value: unknown): Action {
  const { message, ...rest } = is.plain(value, 'action');
  return is.data({ ...rest, message: messageSelector(message) }, 'action') as Action;
}

/** Starts an engine that only validates. */
let startValidator: (() => Glue) | undefined;
let validator: Glue | undefined;

export function validateWith(start: () => Glue): void {
  startValidator ??= start;
}

/** Lets the engine check a value that no cluster is given yet. Before an engine is loaded, any plain object passes. */
function validated(check: 'checkAction' | 'checkCondition', value: unknown, path: string): unknown {
  const copy = is.data(is.plain(value, path), path);
  validator ??= startValidator?.();
  try {
    validator?.Simulation[check](copy);
  } catch (error) {
    if (!isErrorShape(error)) throw error;
    if (error.code !== 'needsCheckers') throw errorFrom(error);
  }
  return copy;
}

export const action = (value: unknown): Action => validated('checkAction', value, 'action') as Action;
export const condition = (value: unknown): Condition => validated('checkCondition', value, 'condition') as Condition;

/** The longest script that the engine takes. */
export const MAX_LINES = 10_000;
