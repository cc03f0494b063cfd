// JavaScript ignores an extra argument, so `drop(1, 3)` would drop message 1. These checks throw, and guess what was meant.

import { engineError } from './reasons.js';

type Given = ArrayLike<unknown>;
/** Writes the call that was probably meant, from the arguments as source text. */
type Guess = (...sources: string[]) => string;

const isPrimitive = (value: unknown): boolean => typeof value === 'number' || typeof value === 'string';
const sourceOf = (value: unknown): string => (isPrimitive(value) ? JSON.stringify(value) : '…');

/** `forEach` and `map` pass an item, its position and the collection. */
const isCallback = (given: Given): boolean =>
  given.length === 3 && typeof given[2] === 'object' && Symbol.iterator in Object(given[2]);

/** Throws `invalidArgument` if `call` got more than `count` arguments. */
export function refuseExtra(call: string, given: Given, count: number, guess?: Guess): void {
  if (given.length <= count || isCallback(given)) return;
  const all = Array.from(given);
  // A method without parameters may be a listener, which gets an event.
  const isMistake = (value: unknown) => (count > 0 ? value !== undefined : isPrimitive(value) || 'id' in Object(value));
  const position = all.findIndex((value, i) => i >= count && isMistake(value));
  if (position < 0) return;
  const sources = all.map(sourceOf);
  const meant = guess?.(...sources) ?? `${call}(${sources.slice(0, count).join(', ')})`;
  throw engineError('extraArgument', { call, position: position + 1, meant }, { path: `arguments[${position}]` });
}

/** For a call that takes one server. */
export const refuseSecondServer = (call: string, given: Given): void =>
  refuseExtra(call, given, 1, (...servers) => servers.map((server) => `${call}(${server})`).join('; '));

/** For a call that takes one server and options. Returns the options. */
export function optionsAfterServer(call: string, given: Given): unknown {
  if (typeof given[1] === 'object') return given[1];
  refuseSecondServer(call, given);
  return {};
}

/** For a call whose first parameter is a message, and that may have got its two ends instead. */
export const refuseTwoEnds = (call: string, given: Given, count = 1): void =>
  refuseExtra(
    call,
    given,
    count,
    (from, to, ...rest) => `${call}(${[`{ from: ${from}, to: ${to} }`, ...rest].join(', ')})`,
  );
