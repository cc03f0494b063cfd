// Hover, watches and the conditions of breakpoints evaluate JavaScript, which finds a Rust name only if it is a global.

import { type Fields, OPTION, typeNameOf, type Value } from '../debug-engine/rust-value.js';
import { noteRead } from './condition-hint.js';
import type { Frame, Frames } from './frames.js';

/** A leader's functions identify a follower by this variable. */
const POSITION = 'peer_position';
/** Such a function also has these names, from its first line on: that follower, and all followers. */
const FOLLOWER_NAMES = ['peer', 'progress'];

/** Runs `work` while each name of a variable, `Some` and `None` are globals. A global that cannot be redefined keeps its meaning. */
export function withRustGlobals<T>(frames: Frames, work: () => T): T {
  const variables = Object.values(frames.table.functions).flatMap((it) => it.names);
  const names = new Set([...variables, ...FOLLOWER_NAMES, ...Object.keys(OPTION)]);
  const originals = new Map([...names].map((name) => [name, Object.getOwnPropertyDescriptor(globalThis, name)]));
  try {
    for (const [name, original] of originals) {
      const outside = () => (original?.get ? original.get.call(globalThis) : original?.value);
      const get = () => {
        noteRead(name);
        return Object.hasOwn(OPTION, name) ? Reflect.get(OPTION, name) : lookUp(frames, name, outside);
      };
      Reflect.defineProperty(globalThis, name, { configurable: true, get });
    }
    return work();
  } finally {
    for (const [name, original] of originals) {
      if (original) Reflect.defineProperty(globalThis, name, original);
      else Reflect.deleteProperty(globalThis, name);
    }
  }
}

/** The value in the innermost active function that has the name. No API tells which frame the user has selected. */
function lookUp({ stack, table }: Frames, name: string, outside: () => unknown): unknown {
  // At its first instruction, a function has no frame yet. Only the stack trace shows that it is active.
  const paused = table.functions[Number(/wasm-function\[(\d+)\]/.exec(String(new Error().stack))?.[1])];
  const isFollowerName = FOLLOWER_NAMES.includes(name);
  const hasName = ({ names }: Frame['info']) => names.includes(name) || (isFollowerName && names.includes(POSITION));
  if (paused && paused !== stack.at(-1)?.info && hasName(paused)) return null;
  const valueIn = (frame: Frame) => (isFollowerName ? followerValue(frame, name) : undefined) ?? variable(frame, name);
  const frames = stack.filter(({ info }) => hasName(info));
  const innermost = frames.at(-1);
  if (!innermost) return outside();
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
