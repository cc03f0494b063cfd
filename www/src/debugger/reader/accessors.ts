// The methods of Rust that a debugger's expressions can call. They only read the values of the pause.

import {
  createStruct,
  type Fields,
  kindOf,
  OPTION,
  preview,
  STRUCT,
  typeNameOf,
  type Value,
} from '../debug-engine/rust-value.js';
import { notingPrototype } from './condition-hint.js';

/** The prototype of a list. It is an array itself, so the constructor of a list is still `Array`. */
export const LIST: Value[] = withMethods([], {
  len(this: Value[]): number {
    return this.length;
  },
  is_empty(this: Value[]): boolean {
    return this.length === 0;
  },
});

interface Log {
  last_included_index: number;
  last_included_term: number;
  entries: Value[];
}

/** A string that has a method, so `self.role() == 'Leader'` holds too. */
class Role extends String {
  is_leader(): boolean {
    return this.valueOf() === 'Leader';
  }
}

for (const prototype of [STRUCT, LIST, Role.prototype])
  Object.setPrototypeOf(prototype, notingPrototype(Object.getPrototypeOf(prototype)));

/** Characters of a value in a template literal. */
const TEXT_ROOM = 400;

// `==` compares a variant with its name, whether or not it has fields. A template literal shows the fields too.
for (const prototype of [STRUCT, LIST])
  Object.defineProperty(prototype, Symbol.toPrimitive, {
    value(this: Fields | Value[], hint: string): string {
      if (hint === 'string') return preview(this, TEXT_ROOM);
      return Array.isArray(this) ? this.join() : typeNameOf(this);
    },
  });

const lastIndex = (log: Log): number => log.last_included_index + entriesOf(log).length;

function entriesOf({ entries }: Log): Value[] {
  if (!Array.isArray(entries)) throw new RangeError('the entries of this log cannot be read here');
  return entries;
}

function termAt(log: Log, index: number): Value {
  if (!Number.isInteger(index) || index < 0) throw new TypeError(`term_at takes a log index, got ${String(index)}`);
  if (index === log.last_included_index) return log.last_included_term;
  if (index < log.last_included_index || index > lastIndex(log)) return OPTION.None;
  const position = index - log.last_included_index - 1;
  const entry = Object.hasOwn(log.entries, position) ? (log.entries[position] as Value) : null;
  if (kindOf(entry) !== 'struct') throw new RangeError(`entry ${index} was not read; raft.log(server) has a whole log`);
  return (entry as Fields).term as Value;
}

withMethods(Object.getPrototypeOf(createStruct('Log')), {
  last_index(this: Log): number {
    return lastIndex(this);
  },
  last_term(this: Log): Value {
    return termAt(this, lastIndex(this));
  },
  term_at(this: Log, index: number): Value {
    return termAt(this, index);
  },
});

withMethods(Object.getPrototypeOf(createStruct('Node')), {
  role(this: { state: Value }): Role {
    // The only state without fields is read as its name.
    if (this.state === 'Leader') return new Role(this.state);
    if (kindOf(this.state) !== 'struct') throw new RangeError('the state of this node cannot be read here');
    return new Role(typeNameOf(this.state as Fields));
  },
});

/** As in a class, the methods are not enumerable. */
function withMethods<T extends object>(prototype: T, methods: object): T {
  for (const [name, value] of Object.entries(methods)) Object.defineProperty(prototype, name, { value });
  return prototype;
}
