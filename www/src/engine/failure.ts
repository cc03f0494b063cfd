// Turns a failure into an error, or rewords it for one view.

import { type Failure, RaftError } from './error.js';

export const errorFrom = (failure: Failure): RaftError =>
  new RaftError(failure.code, failure.message, detailsOf(failure), failure);

/** Programs read the range of a refused number from `details`, whichever side has checked it. */
function detailsOf({ code, details, reason, args }: Failure): unknown {
  if (code !== 'invalidArgument' || !args || (reason !== 'outsideRange' && reason !== 'needsCount')) return details;
  const wanted = { type: 'integer', min: Number(args.min ?? 0), max: Number(args.max) };
  return { wanted, got: args.got, ...Object(details) };
}

/** The same failure without its path and line, for a view that shows it at that place. */
export function withoutPlace(failure: Failure): Failure {
  const { path, line: _, ...details } = Object(failure.details);
  const { message } = failure;
  const rest = path && message.startsWith(path) ? message.slice(message.indexOf(' ', path.length) + 1) : message;
  return { ...failure, message: rest, details };
}

/** A message with the servers' own names in place of `S1`, `S2` and so on. Quoted words stay as they are. */
export const withServerNames = (message: string, names: readonly string[] = []): string =>
  message.replace(/"[^"]*"|(timeout |add )?\bS(\d+)\b/g, (whole, command = '', id?: string) => {
    const name = names[Number(id) - 1];
    // A line that the message advises must have the quotes that the text form needs.
    return name === undefined ? whole : command + (command && /^leader$| /i.test(name) ? `"${name}"` : name);
  });

/** Adds advice to the message of an error that has this reason. Anything else is returned as it is. */
export const withHint = (error: unknown, reason: string, hint: string): unknown =>
  error instanceof RaftError && error.reason === reason
    ? new RaftError(error.code, `${error.message}. ${hint}`, error.details, error)
    : error;
