// One running copy of a learner's module: gives it an input, and hands on its outputs (docs/course/build-wasm.md).

import { ProblemError } from '../problem-error.js';
import { isObject, quote } from '../simulation/validate.js';
import type { Environment } from '../types.js';
import { type ModuleErrorCode, moduleError } from './errors.js';
import { BULK, FUEL } from './guard.js';
import { MAX_BULK_BYTES, MAX_IMPORT_CALLS, MAX_ITERATIONS, MAX_MEMORY_MB } from './limits.js';
import { type Import, wasi } from './wasi.js';

export type Output = Record<string, unknown>;

export interface Listener {
  /** Returns whether it knows the type of the output. */
  onOutput(output: Output): boolean;
  /** The places, such as `node.rs:42`, of the output that is being handled or of a panic, innermost first. */
  onPlaces(places: string[]): void;
}

interface Exports {
  memory: WebAssembly.Memory;
  raft_call_v1(length: number): void;
  _initialize?(): void;
  _start?: unknown;
  [FUEL]: WebAssembly.Global;
  [BULK]: WebAssembly.Global;
}

/** The state of the call that is running. */
interface RunningCall {
  input: Uint8Array;
  describe: () => string;
  importCalls: number;
  printed: string;
  panic: Output | null;
  hasState: boolean;
}

/** The characters that one call may print. */
const MAX_PRINTED = 20_000;

const encoder = new TextEncoder();
const decoder = new TextDecoder();

export class Instance {
  readonly #module: WebAssembly.Module;
  readonly #environment: Environment;
  readonly #listener: Listener;
  #exports: Exports | undefined;
  #call = newCall(new Uint8Array(), () => '');

  constructor(module: WebAssembly.Module, environment: Environment, listener: Listener) {
    this.#module = module;
    this.#environment = environment;
    this.#listener = listener;
  }

  /** Starts the module if need be. Throws a `ProblemError`, in which `describe` names the call. */
  call(input: object, describe: () => string): void {
    this.#call = newCall(encoder.encode(JSON.stringify(input)), describe);
    this.#listener.onPlaces([]);
    try {
      const exports = this.#exports ?? this.#start();
      exports[FUEL].value = MAX_ITERATIONS;
      exports[BULK].value = BigInt(MAX_BULK_BYTES);
      exports.raft_call_v1(this.#call.input.length);
      if (this.#call.panic || !this.#call.hasState) throw this.#error('noState');
    } catch (error) {
      throw error instanceof ProblemError && !this.#call.panic ? error : this.#explain(error);
    } finally {
      if (this.#call.printed)
        for (const line of this.#call.printed.replace(/\n$/, '').split('\n', 200)) this.#environment.log?.(line);
    }
  }

  #start(): Exports {
    const bytesAt = (pointer: number, length: number): Uint8Array => {
      const buffer = this.#exports?.memory.buffer ?? new ArrayBuffer(0);
      const start = pointer >>> 0;
      const size = length < 0 ? length >>> 0 : length;
      if (start + size <= buffer.byteLength) return new Uint8Array(buffer, start, size);
      throw this.#error('badPointer', `${start} + ${size} > ${buffer.byteLength}`);
    };
    const write = (bytes: Uint8Array) => {
      this.#call.printed += decoder.decode(bytes.subarray(0, Math.max(0, MAX_PRINTED - this.#call.printed.length)));
    };
    const system = wasi(this.#environment, { bytesAt, write });
    const own: Record<string, Import> = {
      read: (pointer) => bytesAt(pointer, this.#call.input.length).set(this.#call.input),
      emit: (pointer, length) => this.#emit(decoder.decode(bytesAt(pointer, length))),
    };
    const imports: Record<string, Record<string, Import>> = {};
    for (const { module, name } of WebAssembly.Module.imports(this.#module)) {
      const imported = module === 'raft' ? (own[name] as Import) : system(name);
      imports[module] ??= Object.create(null) as Record<string, Import>;
      imports[module][name] = (...args) => {
        if (++this.#call.importCalls > MAX_IMPORT_CALLS) throw this.#error('endlessLoop');
        return imported(...args);
      };
    }
    this.#exports = new WebAssembly.Instance(this.#module, imports).exports as unknown as Exports;
    if (this.#usesTooMuchMemory()) throw this.#error('memoryTooLarge');
    this.#exports._initialize?.();
    return this.#exports;
  }

  #emit(text: string): void {
    let output: unknown;
    try {
      output = JSON.parse(text);
    } catch {
      throw this.#error('malformedOutput', quote(text));
    }
    if (!isObject(output)) throw this.#error('malformedOutput', quote(output));
    this.#listener.onPlaces(typeof output.at === 'string' ? [output.at] : []);
    if (output.type === 'panic') this.#call.panic ??= output;
    else if (!this.#listener.onOutput(output)) throw this.#error('malformedOutput', quote(output));
    if (output.type === 'state' && typeof output.goroutine === 'string')
      this.#environment.onGoroutine?.(output.goroutine.slice(0, 200));
    this.#call.hasState ||= output.type === 'state';
    this.#listener.onPlaces([]);
  }

  #explain(error: unknown): ProblemError {
    const exports = this.#exports;
    const panic = this.#call.panic;
    const message = error instanceof Error ? error.message : String(error);
    if (panic) {
      this.#listener.onPlaces(typeof panic.at === 'string' ? [panic.at] : []);
      return this.#error('panic', String(panic.text));
    }
    if (exports?.[FUEL].value === 0) return this.#error('endlessLoop');
    if (this.#usesTooMuchMemory()) return this.#error('memoryTooLarge');
    if (/call stack|too much recursion/.test(message)) return this.#error('endlessRecursion');
    if (exports?._start && !exports._initialize) return this.#error('otherTarget', 'a WASI command (_start)');
    // Go prints its message, and then each frame as a function and, indented, its place.
    const [, text, trace = ''] = /^(?:panic|fatal error): (.*)([\s\S]*)/m.exec(this.#call.printed) ?? [];
    if (text === undefined) return this.#error('trap', message);
    this.#listener.onPlaces([...trace.matchAll(/^main\..*\n\t(?:.*\/)?(.+:\d+)/gm)].map(([, place = '']) => place));
    return this.#error('panic', text);
  }

  #usesTooMuchMemory(): boolean {
    return (this.#exports?.memory.buffer.byteLength ?? 0) > MAX_MEMORY_MB * 2 ** 20;
  }

  #error(code: ModuleErrorCode, detail = ''): ProblemError {
    return moduleError(code, detail, this.#call.describe());
  }
}

function newCall(input: Uint8Array, describe: () => string): RunningCall {
  return { input, describe, importCalls: 0, printed: '', panic: null, hasState: false };
}
