// Finds the learner's line for a blamed effect or field, by watching its call in a second run.

import type { NodeHost } from '../simulation/host.js';
import { entryAt, isSameEntry } from '../simulation/log.js';
import { isObject, quote } from '../simulation/validate.js';
import type { Blame, Call, Entry, Field, Program } from '../types.js';

/** Runs the trial again, up to the end of the blamed call. */
export type Rerun = (watcher: NodeHost['watcher']) => void;

interface Location {
  /** The line that did it, then its callers. */
  lines: readonly number[];
  /** Without `lines`: another line of the same call. */
  nearby?: number | undefined;
}

/** Each write takes a stack trace. After this many, the line counts as unknown. */
const MAX_WRITES = 5_000;

export function locate(program: Program, call: Call, blame: Blame, rerun: Rerun): Location {
  const linesOfEffect = (wanted: number) => {
    let lines: number[] = [];
    const onEffect = (position: number) => {
      if (position === wanted) lines = program.linesOf(new Error());
    };
    if (wanted >= 0) rerun({ onEffect });
    return lines;
  };
  const { effect, field } = blame;
  if (effect !== undefined) return { lines: linesOfEffect(effect) };
  if (!field || call.handler === 'constructor') return { lines: [] };

  let lines: number[] = [];
  let lastWrite: number[] = [];
  let writes = 0;
  rerun({
    onCall(node) {
      const isWanted = wantedWrite(call, blame);
      watch(node, field, (value) => {
        if (++writes > MAX_WRITES) throw new RangeError('Too many writes to watch.');
        lastWrite = program.linesOf(new Error());
        if (isWanted(value)) lines = lastWrite;
      });
    },
  });
  if (lines.length > 0 && writes <= MAX_WRITES) return { lines };
  return { lines: [], nearby: lastWrite[0] ?? linesOfEffect(nearestEffect(call, field))[0] };
}

/** A test of the field's value after each change. The last change that passes it is blamed. */
function wantedWrite({ before, after }: Call, { index, isRemoved }: Blame): (value: unknown) => boolean {
  const isCompacted = before.snapshot.index !== after.snapshot.index;
  if (index === undefined || (isCompacted && !isRemoved)) return () => true;
  const position = index - before.snapshot.index - 1;
  const original = entryAt(before, index);
  // A new snapshot moves the entry towards the start of the array.
  const positions = [position, index - after.snapshot.index - 1];
  const read = (log: readonly Entry[]) =>
    isRemoved
      ? positions.some((at) => isSameEntry(log[at], original))
      : `${quote(log[position]?.term)} ${quote(log[position]?.command)}`;
  // If the entry is never missing, it ends in the wrong place, and the last write left it there.
  let seen = read(before.log);
  return (value) => {
    const previous = seen;
    seen = read(Array.isArray(value) ? value : []);
    return seen !== previous || (isCompacted && seen === true);
  };
}

/** Reports each change of a field, also one inside its array, its entries or its object. A getter or a frozen object hides it. */
function watch(node: Record<string, unknown>, field: Field, onChange: (value: unknown) => void): void {
  const proxies = new WeakMap<object, unknown>();
  const report = () => onChange(node[field]);

  const watchProperty = (owner: object, key: string, wrap = (value: unknown) => value) => {
    const property = Object.getOwnPropertyDescriptor(owner, key);
    if (!property?.writable || !property.configurable) return;
    let value = wrap(property.value);
    const set = (given: unknown) => {
      const previous = value;
      value = wrap(given);
      if (value !== previous) report();
    };
    Object.defineProperty(owner, key, { get: () => value, set });
  };
  const watchParts = (value: unknown) => {
    if (isObject(value)) for (const key of ['index', 'term', 'command', 'data']) watchProperty(value, key);
    return value;
  };
  const traps: ProxyHandler<unknown[]> = {
    set(array, key, value) {
      const isNew = Reflect.get(array, key) !== value;
      const isSet = Reflect.set(array, key, watchParts(value));
      if (isNew) report();
      return isSet;
    },
    deleteProperty(array, key) {
      const isDeleted = Reflect.deleteProperty(array, key);
      report();
      return isDeleted;
    },
  };
  watchProperty(node, field, (value) => {
    if (!Array.isArray(value)) return watchParts(value);
    if (!proxies.has(value)) {
      value.slice(0, MAX_WRITES).forEach(watchParts);
      const proxy = new Proxy(value, traps);
      proxies.set(value, proxy).set(proxy, proxy);
    }
    return proxies.get(value);
  });
}

/** The effect that usually follows a write of the field. `ctx.persist` and the timers tend to be in helpers that say little. */
function nearestEffect({ effects }: Call, field: Field): number {
  const own = field === 'commitIndex' ? 'apply' : field === 'snapshot' ? 'restore' : 'send';
  const positions = [own, 'send'].map((wanted) => effects.findIndex(({ type }) => type === wanted));
  return positions.find((position) => position >= 0) ?? effects.length - 1;
}
