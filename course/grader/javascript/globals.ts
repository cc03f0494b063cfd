// The globals that the learner's file sees in place of the real ones. They keep a run repeatable; they isolate nothing.

import { SourceError, type SourceErrorCode } from './errors.js';

/** What one server's copy of the file reads from the simulation, and where it prints. */
export interface Env {
  random(): number;
  now(): number;
  /** Without it, `console.log` does nothing, and its arguments are not formatted. */
  log?: ((text: string) => void) | undefined;
}

/** Throws the error, and remembers it in case the learner's code catches it. */
export type Raise = (error: SourceError) => never;

type Replacement = (env: Env, raise: Raise) => unknown;

const forbidden = (code: SourceErrorCode, names: string[]): Record<string, Replacement> =>
  Object.fromEntries(
    names.map((name): [string, Replacement] => [
      name,
      (_, raise) => {
        const fail = () => raise(new SourceError(code, name));
        return new Proxy(Object, {
          apply: fail,
          construct: fail,
          get: (_, key) => (key in Promise ? fail : undefined),
        });
      },
    ]),
  );

const REPLACEMENTS: Record<string, Replacement> = {
  Math: (env) => Object.create(Math, { random: { value: () => env.random() } }),
  performance: (env) => ({ now: () => env.now(), timeOrigin: 0 }),
  Date: (env) =>
    new Proxy(Date, {
      apply: () => new Date(env.now()).toUTCString(),
      construct: (_, given, target) => Reflect.construct(Date, given.length > 0 ? given : [env.now()], target),
      get: (_, key) => (key === 'now' ? () => Math.floor(env.now()) : Reflect.get(Date, key)),
    }),
  console: (env) => {
    const log = (...values: unknown[]) => env.log?.(format(values));
    const assert = (holds: unknown, ...values: unknown[]) => void (holds || log('Assertion failed:', ...values));
    return new Proxy({}, { get: (_, key) => (key === 'assert' ? assert : log) });
  },
  ...forbidden('realTimer', ['setTimeout', 'setInterval', 'setImmediate', 'requestAnimationFrame']),
  ...forbidden('realTimer', ['clearTimeout', 'clearInterval']),
  ...forbidden('async', ['Promise', 'queueMicrotask']),
  ...forbidden('import', ['require', 'importScripts']),
};

const GLOBAL_OBJECT = ['globalThis', 'self', 'window', 'global'];

export const isReplaced = (name: string): boolean => Object.hasOwn(REPLACEMENTS, name) || GLOBAL_OBJECT.includes(name);

/** The values of `names` for one start of a server. What it adds to its global object, no other server sees. */
export function globalsFor(names: string[], env: Env, raise: Raise): unknown[] {
  const own: Record<string | symbol, unknown> = Object.create(null);
  const read = (key: string | symbol): unknown => {
    if (key in own) return own[key];
    if (typeof key !== 'string' || !isReplaced(key)) return Reflect.get(globalThis, key);
    own[key] = REPLACEMENTS[key]?.(env, raise) ?? new Proxy(own, { get: (_, name) => read(name) });
    return own[key];
  };
  return names.map(read);
}

const MAX_TEXT = 2000;

/** One line for the arguments of `console.log`. It is the same in every JavaScript engine. */
function format(values: unknown[]): string {
  const [first, ...rest] = values.length > 0 ? values : [''];
  const show = (value: unknown) => (typeof value === 'string' ? value : inspect(value, []));
  const fill = (mark: string) => {
    if (rest.length === 0) return mark;
    const value = rest.shift();
    return mark === '%c' ? '' : show(value);
  };
  const head = typeof first === 'string' ? first.replace(/%[sdifoOc]/g, fill) : show(first);
  const text = [head, ...rest.map(show)].join(' ');
  return text.length > MAX_TEXT ? `${text.slice(0, MAX_TEXT)}…` : text;
}

function inspect(value: unknown, parents: unknown[]): string {
  if (typeof value === 'string') return JSON.stringify(value);
  if (typeof value === 'function') return '[Function]';
  if (typeof value !== 'object' || value === null || value instanceof Error) return String(value);
  if (value instanceof Date) return String(value.toJSON());
  if (parents.includes(value)) return '[Circular]';
  if (parents.length > 3) return '…';
  const inner = (item: unknown) => inspect(item, [...parents, value]);
  if (Array.isArray(value)) return `[${value.slice(0, MAX_TEXT).map(inner).join(', ')}]`;
  if (value instanceof Set) return `Set {${[...value].map(inner).join(', ')}}`;
  if (value instanceof Map) return `Map {${[...value].map((pair) => pair.map(inner).join(' => ')).join(', ')}}`;
  const fields = Object.entries(value).map(([key, item]) => `${key}: ${inner(item)}`);
  return `{${fields.join(', ')}}`;
}
