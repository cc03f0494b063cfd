// Small modules in WebAssembly's text format, for tests that need no compiler of Rust or Go.

import binaryen from 'binaryen';

export function assemble(text: string): Uint8Array {
  const module = binaryen.parseText(text);
  const { BulkMemory, BulkMemoryOpt, ExceptionHandling, ReferenceTypes, SIMD128, TailCall } = binaryen.Features;
  module.setFeatures(BulkMemory | BulkMemoryOpt | ExceptionHandling | ReferenceTypes | SIMD128 | TailCall);
  const bytes = module.emitBinary();
  module.dispose();
  return bytes;
}

export const STATE = { type: 'state', role: 'follower', currentTerm: 0, votedFor: null, log: [], commitIndex: 0 };
const TIMER = { type: 'setTimer', name: 'election', ms: 150, at: 'node.rs:7' };

export interface Steps {
  /** The instructions that emit an output, or a text as it is. */
  emit(output: object | string): string;
  /** The instructions that write a text to the standard error. */
  print(text: string): string;
}

/**
 * A node that only sets its timer. From its second call on, it runs `later` before it emits its state.
 * The input of a call is at address 32768.
 */
export function moduleNode(later: (steps: Steps) => string = () => '', more = ''): Uint8Array {
  let data = Buffer.alloc(16);
  const place = (text: string): [pointer: string, length: string] => {
    const at = data.length;
    const bytes = Buffer.from(text);
    data = Buffer.concat([data, bytes]);
    return [`(i32.const ${at})`, `(i32.const ${bytes.length})`];
  };
  const emit: Steps['emit'] = (output) =>
    `(call $emit ${place(typeof output === 'string' ? output : JSON.stringify(output)).join(' ')})`;
  const print: Steps['print'] = (text) => {
    const [pointer, length] = place(text);
    return `(i32.store (i32.const 0) ${pointer}) (i32.store (i32.const 4) ${length})
      (drop (call $write (i32.const 2) (i32.const 0) (i32.const 1) (i32.const 8)))`;
  };
  const body = `(call $read (i32.const 32768)) ${emit(TIMER)}
    (if (global.get $started) (then ${later({ emit, print })}))
    (global.set $started (i32.const 1)) ${emit(STATE)}`;
  return assemble(`(module
    (import "raft" "read" (func $read (param i32)))
    (import "raft" "emit" (func $emit (param i32 i32)))
    (import "wasi_snapshot_preview1" "fd_write" (func $write (param i32 i32 i32 i32) (result i32)))
    ${more}
    (memory (export "memory") 1)
    (global $started (mut i32) (i32.const 0))
    (data (i32.const 0) "${data.toString('hex').replace(/../g, '\\$&')}")
    (func $call (export "raft_call_v1") (param $length i32) ${body}))`);
}
