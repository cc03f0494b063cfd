// The error for a button whose `retry` can never have a write to send again.

import type { Action } from '../../../engine.js';
import { parseAllow } from '../../presentation/allow.js';
import { sendsWrite } from '../facts/clients.js';
import { inLine, quotedIfNeeded } from '../parser/line.js';
import { textError } from '../reasons.js';
import type { Command, Script } from '../script.js';

/** Throws if a button retries as a client that no line or button writes as, unless one of these values of `allow` lets readers write. */
export function refuseIdleRetries({ statements, buttons = [] }: Script, allows: (string | undefined)[]): void {
  if (buttons.length === 0 || allows.some((allow) => allow !== undefined && parseAllow(allow).includes('write')))
    return;
  const writers = [...statements, ...buttons.flatMap(({ commands }) => commands)].flatMap((one) => writerOf(one) ?? []);
  const other = writers.at(-1);
  for (const { line, commands } of buttons)
    for (const command of commands) {
      if (command.type !== 'retry' || writers.includes(command.client)) continue;
      const { client } = command;
      const error =
        other === undefined
          ? textError('retryWithoutWrite', { client })
          : textError('retryOfOtherClient', { client, other: quotedIfNeeded(other) });
      throw inLine(line, error, 'retry');
    }
}

/** The client whose new write a command sends, if it sends one. */
function writerOf(command: Command): string | undefined {
  if (command.type !== 'do')
    return 'client' in command && 'key' in command && command.type !== 'read' ? command.client : undefined;
  // The engine has not checked this JSON yet.
  const action = command.action as Action;
  return sendsWrite(action) && action.type !== 'clientRetry' ? String(Object(action).client) : undefined;
}
