// Validators for stored data, which may be damaged or come from another version of the page.

import type { Scenario, Selection, Words } from '../../analysis/index.js';
import { action, condition, MAX_LINES, rule } from '../../engine/argument-checks.js';
import * as is from '../../engine/arguments.js';

export const count = is.integer(0);
/** A non-negative number of any unit. */
export const amount = is.amount;
/** Accepts a text up to the longest that the page stores. */
export const text = is.longText(100_000);
export const rules = is.list(rule);

/** Accepts `null`, or whatever `check` accepts. */
export function orNull<T>(check: is.Check<T>): is.Check<T | null> {
  return (value, path) => (value === null ? null : check(value, path));
}

/**
 * Accepts an object with these fields. Those not listed in `required` may be absent. Unknown fields are not checked,
 * because nothing reads them.
 */
export function objectWith<T>(shape: Record<string, is.Check<unknown>>, required = Object.keys(shape)): is.Check<T> {
  const fields = is.record(is.text, (value) => value);
  return (value, path) => {
    // A pair is an object with the fields 0 and 1.
    const source = fields(Array.isArray(value) ? { ...value } : value, path);
    for (const [name, check] of Object.entries(shape))
      if (source[name] !== undefined || required.includes(name)) check(source[name], `${path}.${name}`);
    return value as T;
  };
}

/** Accepts a time range that is not empty, so that it can be drawn. */
export const span: is.Check<{ fromMs: number; toMs: number }> = (value, path) => {
  const range = objectWith<{ fromMs: number; toMs: number }>({ fromMs: amount, toMs: amount })(value, path);
  if (range.toMs <= range.fromMs) throw new RangeError(`${path} is empty`);
  return range;
};

export const words = objectWith<Words>({ en: text, zh: text }, ['en']);
const line = objectWith(
  {
    atMs: amount,
    afterMs: amount,
    do: action,
    when: condition,
    expect: condition,
    expectOff: condition,
    caption: words,
  },
  [],
);
const cluster = objectWith({ servers: is.integer(1, is.MAX_SERVERS), seed: count }, ['servers']);
const document = objectWith<Scenario>(
  { id: is.text, title: words, question: words, cluster, script: is.list(line, MAX_LINES) },
  ['id', 'title', 'cluster', 'script'],
);

/** Checks the parts of a scenario that the page reads. The engine checks the rest when it runs the scenario. */
export const scenario: is.Check<Scenario> = (value, path) => {
  // In a scenario, a `null` field counts as absent.
  const present: unknown = JSON.parse(JSON.stringify(value, (_, field: unknown) => field ?? undefined));
  document(present, path);
  return value as Scenario;
};

/** Accepts a selection that is valid in a cluster of this size. */
export function selection(servers: number): is.Check<Selection> {
  const server = is.integer(1, servers);
  return (value, path) => {
    const { kind } = objectWith<Selection>({ kind: is.oneOf('server', 'message', 'link') })(value, path);
    const shape = { server: { id: server }, message: { id: count }, link: { a: server, b: server } }[kind];
    return objectWith<Selection>(shape)(value, path);
  };
}

/** Returns a stored value if it passes the check, and the fallback if it is damaged or absent. */
export function validOr<T>(check: is.Check<T>, stored: unknown, fallback: T): T {
  try {
    return check(stored, 'session');
  } catch {
    return fallback;
  }
}
