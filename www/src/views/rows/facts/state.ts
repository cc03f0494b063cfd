// Chooses the keys of the applied state that the rows show.

import { shownValue } from '../../../util/shown-value.js';
import { unique } from '../lists.js';
import type { Facts, ServerFacts } from './facts.js';

const MAX_KEYS_IN_ROW = 2;

/** The keys on which servers disagree at this step, the latest first, and then those of retries, whose values show what a retry did. */
export function notableKeys({ keys, servers, retriedKeys }: Facts): string[] {
  const held = unique([...keys, ...servers.flatMap(({ state }) => [...state.keys()])]);
  return unique([...held.filter((key) => isDisputed(key, servers)), ...retriedKeys]);
}

/** Those of the story's `stateKeys` that the rows show at this step. Those of retries and those that are disputed now are chosen first. */
export function keysInRows({ servers, retriedKeys }: Facts, stateKeys: string[]): string[] {
  const disputed = stateKeys.filter((key) => isDisputed(key, servers));
  const retried = retriedKeys.filter((key) => stateKeys.includes(key));
  const chosen = unique([...disputed, ...retried, ...stateKeys]).slice(0, MAX_KEYS_IN_ROW);
  return stateKeys.filter((key) => chosen.includes(key));
}

export const appliedValue = ({ state }: ServerFacts, key: string): string => shownValue(state.get(key) ?? '');

/**
 * The value that a key had before the write that gave it `value`, if a recent request tells. A shortened value keeps the place where
 * it differs from that one, so it changes with each write, and with each time that a retried append is applied.
 */
export function earlierValues({ operations }: Facts, key: string, value: string): string[] {
  const writes = operations.flatMap((one) =>
    one.key === key && one.kind !== 'get' && one.value ? { isAppend: one.kind === 'append', text: one.value } : [],
  );
  const at = writes.findLastIndex(({ isAppend, text }) => (isAppend ? value.endsWith(text) : value === text));
  const last = writes[at];
  if (!last) return [];
  const earlier = last.isAppend
    ? value.slice(0, -last.text.length)
    : writes.slice(0, at).findLast(({ isAppend }) => !isAppend)?.text;
  return earlier ? [earlier] : [];
}

const isDisputed = (key: string, servers: readonly ServerFacts[]): boolean =>
  servers.some((a) => servers.some((b) => disagree(a, b, key)));

/** A server that lacks a key only because it is behind does not disagree. */
const disagree = (a: ServerFacts, b: ServerFacts, key: string): boolean =>
  a.state.has(key) && a.state.get(key) !== b.state.get(key) && (b.state.has(key) || b.lastApplied >= a.lastApplied);
