// Hover, watches and the conditions of breakpoints evaluate JavaScript, which finds a Rust name only if it is a global.

import { OPTION } from '../debug-engine/rust-value.js';
import { noteRead } from './condition-hint.js';
import type { Frames } from './frames.js';

/** Runs `work` while each name of a variable, `Some` and `None` are globals. A global that cannot be redefined keeps its meaning. */
export function withRustGlobals<T>(frames: Frames, work: () => T): T {
  const names = new Set([...Object.values(frames.table.functions).flatMap((it) => it.names), ...Object.keys(OPTION)]);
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

/** The value in the innermost active function that has the name. */
function lookUp({ stack, table }: Frames, name: string, outside: () => unknown): unknown {
  // At its first instruction, a function has no frame yet. Only the stack trace shows that it is active.
  const paused = table.functions[Number(/wasm-function\[(\d+)\]/.exec(String(new Error().stack))?.[1])];
  if (paused !== stack.at(-1)?.info && paused?.names.includes(name)) return null;
  const frame = stack.findLast(({ info }) => info.names.includes(name));
  return frame ? (frame.values[frame.info.names.indexOf(name)] ?? null) : outside();
}
