// Exposes the variables of Rust as globals. Hover, watches and breakpoint conditions evaluate JavaScript, which finds only globals.

import { type Fields, OPTION, typeNameOf, type Value } from '../debug-engine/rust-value.js';
import { noteRead } from './condition-hint.js';
import type { Frame, Frames } from './frames.js';

/** A leader's functions identify a follower by this variable. */
const POSITION = 'peer_position';
/** Such a function also has these names, from its first line on: that follower, and all followers. */
const FOLLOWER_NAMES = ['peer', 'progress'];

/**
 * Runs `work` while each name of a variable, `Some` and `None` are globals. `onClashes` gets the names that the page has declared
 * in a way that cannot be replaced, if there are any.
 */
export function withRustGlobals<T>(frames: Frames, work: () => T, onClashes?: (names: string[]) => void): T {
  const variables = Object.values(frames.table.functions).flatMap((it) => it.names);
  const names = new Set([...variables, ...FOLLOWER_NAMES, ...Object.keys(OPTION)]);
  const originals = new Map([...names].map((name) => [name, Object.getOwnPropertyDescriptor(globalThis, name)]));
  const outside = (name: string): unknown => {
    const original = originals.get(name);
    return original?.get ? original.get.call(globalThis) : original?.value;
  };
  // A script's `var` or `function` cannot become a getter, but it can be given Rust's value whenever that may have changed.
  const assigned = [...names].filter((name) => originals.get(name)?.configurable === false);
  try {
    // No variable of the page can hold this value, so one that hides a global shows as a difference.
    const marker = Symbol();
    const define = (name: string, how: PropertyDescriptor): boolean =>
      Reflect.defineProperty(globalThis, name, { configurable: true, ...how });
    const clashes = [...names].filter((name) =>
      assigned.includes(name)
        ? !originals.get(name)?.writable
        : !define(name, { value: marker }) || frames.isHiddenByPage(name),
    );
    for (const name of names)
      define(name, {
        get() {
          noteRead(name);
          if (Object.hasOwn(OPTION, name)) return Reflect.get(OPTION, name);
          return isAtFirstInstruction(frames, name) ? null : lookUp(frames, name, outside);
        },
      });
    frames.onChange = () => {
      for (const name of assigned) Reflect.set(globalThis, name, lookUp(frames, name, outside));
    };
    if (clashes.length > 0) onClashes?.(clashes);
    return work();
  } finally {
    frames.onChange = undefined;
    for (const [name, original] of originals) {
      if (original) Reflect.defineProperty(globalThis, name, original);
      else Reflect.deleteProperty(globalThis, name);
    }
  }
}

const hasName = ({ names }: Frame['info'], name: string): boolean =>
  names.includes(name) || (FOLLOWER_NAMES.includes(name) && names.includes(POSITION));

/** Whether a function with this name is paused before it has a frame. Only the stack trace shows that it is active. */
function isAtFirstInstruction({ stack, table }: Frames, name: string): boolean {
  const paused = table.functions[Number(/wasm-function\[(\d+)\]/.exec(String(new Error().stack))?.[1])];
  return paused !== undefined && paused !== stack.at(-1)?.info && hasName(paused, name);
}

/** The value in the innermost active function that has the name. No API tells which frame the user has selected. */
function lookUp({ stack }: Frames, name: string, outside: (name: string) => unknown): unknown {
  const isFollowerName = FOLLOWER_NAMES.includes(name);
  const valueIn = (frame: Frame) => (isFollowerName ? followerValue(frame, name) : undefined) ?? variable(frame, name);
  const frames = stack.filter(({ info }) => hasName(info, name));
  const innermost = frames.at(-1);
  if (!innermost) return outside(name);
  const value = valueIn(innermost);
  return frames.every((frame) => valueIn(frame) === value) ? value : withOrigin(value, innermost.info.name);
}

/** A copy that a debugger shows as `Log (in Log::append)`. A number or a string cannot carry such a label. */
function withOrigin(value: Value, functionName: string): Value {
  if (typeof value !== 'object' || value === null) return value;
  const isList = Array.isArray(value);
  // Chrome ignores the tag of a plain array.
  const copy = Object.setPrototypeOf(isList ? new LabelledList() : {}, Object.getPrototypeOf(value));
  const label = `${isList ? 'Array' : typeNameOf(value)} (in ${functionName})`;
  Object.defineProperties(copy, Object.getOwnPropertyDescriptors<object>(value));
  return Object.freeze(Object.defineProperty(copy, Symbol.toStringTag, { value: label }));
}

class LabelledList extends Array {}

const variable = ({ info, values }: Frame, name: string): Value => values[info.names.indexOf(name)] ?? null;

function followerValue(frame: Frame, name: string): Value | undefined {
  if (!frame.info.names.includes(POSITION)) return undefined;
  const leadership = (variable(frame, 'self') as Fields | null)?.leadership as Fields | undefined;
  const progress = leadership?.progress as Value[] | undefined;
  if (name === 'progress') return progress;
  const position = variable(frame, POSITION);
  return typeof position === 'number' ? progress?.[position] : undefined;
}
