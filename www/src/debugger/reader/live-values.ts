// Values for a debugger's expressions, which must be true or fail.

import { type Fields, kindOf, type Value } from '../debug-engine/rust-value.js';
import { LIST } from './accessors.js';

const isPosition = (key: string | symbol): key is string => typeof key === 'string' && /^\d+$/.test(key);

/** The prototype of a list with holes. Without it a hole would read as `undefined`, and `filter` would skip it silently. */
const PARTIAL_LIST = new Proxy(LIST, {
  has: (array, key) => isPosition(key) || key in array,
  get(array, key, list: Value[]) {
    if (!isPosition(key) || Number(key) >= list.length) return Reflect.get(array, key, list);
    const known = Object.keys(list);
    throw new RangeError(
      `only items ${known[0]} to ${known.at(-1)} of this list are read; raft.log(server) has a whole log`,
    );
  },
});

/** A list of `length` items, of which only `items` were read, from position `first` on. Reading another one throws. */
export function partialList(items: Value[], first: number, length: number): Value[] {
  const list: Value[] = [];
  for (const [i, item] of items.entries()) list[first + i] = item;
  list.length = length;
  return Object.setPrototypeOf(list, PARTIAL_LIST);
}

/**
 * Protects a value from assignments, and gives its lists their methods. A struct is stored in `previous`, which other frames may
 * hold, if that has the same type.
 */
export function readOnly(value: Value, previous: Value): Value {
  if (kindOf(value) !== 'struct') return freeze(value);
  const struct = (previous?.constructor === value?.constructor ? previous : value) as Fields;
  for (const [name, field] of Object.entries(value as Fields))
    Object.defineProperty(struct, name, {
      value: freeze(field),
      writable: false,
      enumerable: true,
      configurable: true,
    });
  return struct;
}

function freeze(value: Value): Value {
  if (typeof value !== 'object' || value === null || Object.isFrozen(value)) return value;
  if (Object.getPrototypeOf(value) === Array.prototype) Object.setPrototypeOf(value, LIST);
  for (const part of Object.values(Object.freeze(value))) freeze(part);
  return value;
}
