// The checkers for arguments and for stored data, and the errors that they throw.

import { RaftError } from './error.js';
import { closestName } from './spelling.js';

/**
 * Checks every argument before it reaches wasm, where NaN, null and 2³² would all silently become server 0.
 *
 * A checker returns the checked value as fresh plain data, so that a getter or a later change of the
 * caller's object cannot slip in between the check and the call.
 */
export type Check<T> = (value: unknown, path: string) => T;

/** Largest number of servers in one cluster. */
export const MAX_SERVERS = 25;
/** Longest scenario or recording, in characters. */
export const MAX_JSON = 64_000_000;
const MAX_TEXT = 8_192;
/** The longest time that a call can name: `MAX_TIME_MS` of the simulator. */
export const MAX_MS = 1e9;
const MAX_LIST = 256;

/** The requirement on an argument, as data: `details.wanted` of an error. */
export interface Wants {
  integer: { min: number; max: number };
  number: { min: number; max: number };
  boolean: object;
  text: { most: number };
  unicode: object;
  json: object;
  depth: { most: number };
  function: object;
  oneOf: { names: readonly string[] };
  list: { most: number };
  pair: object;
  range: object;
  object: object;
  leftOut: { known: readonly string[] };
  given: object;
  atLeast: { min: number };
  fitting: object;
}

export type Wanted = { [K in keyof Wants]: { type: K } & Wants[K] }[keyof Wants];

const WANTED: { [K in keyof Wants]: (wanted: Wants[K]) => string } = {
  integer: ({ min, max }) => `an integer from ${min} to ${max}`,
  number: ({ min, max }) => `a number from ${min} to ${max}`,
  boolean: () => 'true or false',
  text: ({ most }) => `a string of at most ${most} characters`,
  unicode: () => 'well-formed Unicode, without a lone surrogate',
  json: () => 'JSON data, without NaN, bigints, functions or cycles',
  depth: ({ most }) => `nested at most ${most} levels deep`,
  function: () => 'a function',
  oneOf: ({ names }) => `one of ${names.join(', ')}`,
  list: ({ most }) => `an array of at most ${most} items`,
  pair: () => 'an array of two numbers',
  range: () => 'a range whose first number is not above the second',
  object: () => 'a plain object',
  leftOut: ({ known }) => `left out (known keys: ${known.join(', ')})`,
  given: () => 'given',
  atLeast: ({ min }) => `at least ${min}`,
  fitting: () => 'data that the format defines for this place',
};

/** Throws `invalidArgument`. `name` is what may have been misspelt: the value, or an unknown key. */
export function refuse(path: string, wanted: Wanted, value: unknown, name = value): never {
  const said = (WANTED[wanted.type] as (wanted: Wanted) => string)(wanted);
  const got = describe(value);
  const isWord = typeof value !== 'object' && value !== undefined;
  const known = wanted.type === 'oneOf' ? wanted.names : wanted.type === 'leftOut' ? wanted.known : [];
  const suggestion = typeof name === 'string' ? closestName(name, known) : undefined;
  const details = { path, wanted, ...(isWord && { got }), ...(suggestion && { suggestion }) };
  const message = `${path} must be ${said}, got ${got}${suggestion ? `; did you mean ${suggestion}?` : ''}`;
  throw new RaftError('invalidArgument', message, details);
}

/** Describes any value in a few words, for an error message. Never throws. */
export function describe(value: unknown): string {
  if (typeof value === 'string') return JSON.stringify(value.length > 40 ? `${value.slice(0, 40)}…` : value);
  if (typeof value === 'number' || typeof value === 'bigint' || typeof value === 'boolean') return String(value);
  if (value === null || value === undefined) return String(value);
  if (typeof value === 'object') return Array.isArray(value) ? 'an array' : 'an object';
  return `a ${typeof value}`;
}

export function integer(min: number, max = Number.MAX_SAFE_INTEGER): Check<number> {
  return (value, path) => {
    if (typeof value !== 'number' || !Number.isSafeInteger(value) || value < min || value > max) {
      refuse(path, { type: 'integer', min, max }, value);
    }
    return value;
  };
}

/** The number of a step, an event or an entry. Larger numbers would wrap around to 0 in the engine. */
export const count = (min = 0): Check<number> => integer(min, 0xffff_ffff);

/** A number from 0 to `max`; fractions are allowed. */
function upTo(max: number): Check<number> {
  return (value, path) => {
    if (typeof value !== 'number' || !(value >= 0 && value <= max))
      refuse(path, { type: 'number', min: 0, max }, value);
    return value;
  };
}

/** A duration or a time in simulated milliseconds that is passed to the engine. */
export const milliseconds = upTo(MAX_MS);

/** An amount that the engine does not get, such as a stored time of arrival, which can be later than `MAX_MS`. */
export const amount = upTo(Number.MAX_SAFE_INTEGER);

export const boolean: Check<boolean> = (value, path) =>
  typeof value === 'boolean' ? value : refuse(path, { type: 'boolean' }, value);

export const text: Check<string> = (value, path) => {
  if (typeof value !== 'string' || value.length > MAX_TEXT) refuse(path, { type: 'text', most: MAX_TEXT }, value);
  return wellFormed(value, path);
};

/** Rejects a string with half of a surrogate pair, which the UTF-8 strings of Rust cannot hold. */
function wellFormed(value: string, path: string): string {
  return /\p{Surrogate}/u.test(value) ? refuse(path, { type: 'unicode' }, value) : value;
}

/** A document as JSON text. A string is taken to be that text already. */
export const json: Check<string> = (value, path) => {
  if (typeof value === 'string') return value;
  const paths = new Map<unknown, string>();
  function check(this: unknown, key: string, field: unknown): unknown {
    const parent = paths.get(this);
    const at = parent === undefined ? path : Array.isArray(this) ? `${parent}[${key}]` : `${parent}.${key}`;
    wellFormed(key, at);
    if (typeof field === 'string') wellFormed(field, at);
    if (typeof field === 'bigint') refuse(at, { type: 'json' }, field);
    if (typeof field === 'object') paths.set(field, at);
    return field;
  }
  try {
    return JSON.stringify(value, check) ?? refuse(path, { type: 'json' }, value);
  } catch (error) {
    if (error instanceof RaftError) throw error;
    return refuse(path, { type: 'json' }, value);
  }
};

/** The most levels in a document. Deeper ones are circular, or would overflow the engine's stack. */
const MAX_DEPTH = 64;

/**
 * A copy of a document that JSON carries unchanged. `JSON.stringify` alone would turn NaN into `null`, which counts as
 * absent, and omit values that it cannot serialize. `object` checks each object in it.
 */
export function data(value: unknown, path: string, object = plain, depth = 0): unknown {
  if (value === null || typeof value === 'boolean' || Number.isFinite(value)) return value;
  if (typeof value === 'string') return wellFormed(value, path);
  if (typeof value !== 'object') refuse(path, { type: 'json' }, value);
  if (depth > MAX_DEPTH) refuse(path, { type: 'depth', most: MAX_DEPTH }, value);
  if (Array.isArray(value)) return Array.from(value, (item, i) => data(item, `${path}[${i}]`, object, depth + 1));
  const fields = Object.entries(object(value, path)).filter(([, field]) => field !== undefined);
  return Object.fromEntries(
    fields.map(([key, field]) => [wellFormed(key, path), data(field, `${path}.${key}`, object, depth + 1)]),
  );
}

export function longText(limit: number): Check<string> {
  return (value, path) =>
    typeof value === 'string' && value.length <= limit ? value : refuse(path, { type: 'text', most: limit }, value);
}

export function oneOf<const T extends string>(...allowed: readonly T[]): Check<T> {
  return (value, path) => {
    const found = allowed.find((name) => name === value);
    return found ?? refuse(path, { type: 'oneOf', names: allowed }, value);
  };
}

export function list<T>(item: Check<T>, max = MAX_LIST): Check<T[]> {
  return (value, path) => {
    if (!Array.isArray(value) || value.length > max) refuse(path, { type: 'list', most: max }, value);
    const source: unknown[] = value;
    return Array.from({ length: source.length }, (_, i) => item(source[i], `${path}[${i}]`));
  };
}

export function pair(item: Check<number>): Check<[number, number]> {
  return (value, path) => {
    if (!Array.isArray(value) || value.length !== 2) refuse(path, { type: 'pair' }, value);
    const low = item(value[0], `${path}[0]`);
    const high = item(value[1], `${path}[1]`);
    if (low > high) refuse(path, { type: 'range' }, value);
    return [low, high];
  };
}

type Shape = Record<string, Check<unknown>>;
type Checked<S extends Shape> = { [K in keyof S]: S[K] extends Check<infer T> ? T : never };

/** A plain object with exactly these keys; those in `required` must be there. */
export function object<S extends Shape>(shape: S, ...required: (keyof S & string)[]): Check<Partial<Checked<S>>> {
  return (value, path) => {
    const source = plain(value, path);
    const result: Record<string, unknown> = {};
    for (const key of Object.keys(source)) {
      const check = Object.hasOwn(shape, key) ? shape[key] : undefined;
      if (!check) refuse(`${path}.${key}`, { type: 'leftOut', known: Object.keys(shape) }, source[key], key);
      const field = source[key];
      if (field !== undefined) result[key] = check(field, `${path}.${key}`);
    }
    for (const key of required) if (!Object.hasOwn(result, key)) refuse(`${path}.${key}`, { type: 'given' }, undefined);
    return result as Partial<Checked<S>>;
  };
}

/** An object whose keys are all from one set, such as rule names. */
export function record<T>(key: Check<string>, item: Check<T>): Check<Record<string, T>> {
  return (value, path) => {
    const source = plain(value, path);
    const result: Record<string, T> = {};
    for (const name of Object.keys(source)) result[key(name, `key of ${path}`)] = item(source[name], `${path}.${name}`);
    return result;
  };
}

export function plain(value: unknown, path: string): Record<string, unknown> {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) refuse(path, { type: 'object' }, value);
  const prototype: unknown = Object.getPrototypeOf(value);
  if (prototype !== Object.prototype && prototype !== null && Object.getPrototypeOf(prototype) !== null) {
    refuse(path, { type: 'object' }, value);
  }
  return value as Record<string, unknown>;
}
