// The active functions of raft-core and their variables. The debug module calls this through the imports that
// tools/xtask/src/refresh.rs adds. The build puts this folder on the debugger's ignore list, so that F11 does not enter it.

import type { Value } from '../debug-engine/rust-value.js';
import { Decoder, POINTER_BYTES } from './decode.js';
import { isHiddenByPage } from './page-names.js';
import type { FunctionInfo, Variable, VariableTable } from './table.js';

/** A variable is in scope before it is written. So a new frame is filled with this byte, which few values consist of. */
const MARKER = 0xa5;

/** One call of a function. */
export interface Frame {
  info: FunctionInfo;
  call: number;
  base: number;
  parameters: number[];
  /** The value of each of `info.names` at the start of the current line. */
  values: Value[];
  /** The `&mut` variables in scope, whose targets can change during a call. */
  borrowed?: Variable[];
}

export interface ReaderOptions {
  marker?: number | undefined;
  /**
   * For a debugger: values are read-only, a struct is updated in place in every frame, and a long list has its true length.
   * Otherwise each value is a snapshot, which a trace can keep.
   */
  isLive?: boolean;
  /** Called before each line, with its frame on top of `Frames.stack`. */
  onLine?(frame: Frame, file: string, line: number): void;
}

export class Frames {
  readonly stack: Frame[] = [];
  readonly table: VariableTable;
  /** Set before the first refresh. The instance, which has the memory, needs `imports` first. */
  memory!: WebAssembly.Memory;
  /** How many refreshes there have been. The number identifies one visit of a line in every repetition of a step. */
  refreshes = 0;
  /** The engine's `stopping` global is set in the refresh with this number. */
  stop: { refresh: number; stopping: WebAssembly.Global } | undefined;
  /** Called when a function begins, before each line, and when a function has ended. */
  onChange: (() => void) | undefined;
  /** It comes with this class, so that only a debugged step downloads the names of raft-core. */
  readonly isHiddenByPage = isHiddenByPage;
  readonly #options: ReaderOptions;
  readonly #marker: number;
  readonly #decoder: Decoder;
  #calls = 0;
  #view: Uint8Array = new Uint8Array();

  constructor(table: VariableTable, options: ReaderOptions = {}) {
    this.table = table;
    this.#decoder = new Decoder(table.types, options.isLive);
    this.#options = options;
    this.#marker = options.marker ?? MARKER;
  }

  readonly imports = {
    enter: (index: number, stackPointer: number): void => {
      const info = this.table.functions[index] as FunctionInfo;
      const base = stackPointer - info.frameSize;
      this.#bytes().fill(this.#marker, base, stackPointer);
      this.stack.push({ info, call: this.#calls++, base, parameters: [], values: [] });
      this.onChange?.();
    },
    argument: (index: number, value: number): void => {
      (this.stack.at(-1) as Frame).parameters[index] = value >>> 0;
    },
    refresh: (line: number, scope: number): void => {
      const frame = this.stack.at(-1);
      const [file, visible] = frame?.info.scopes[scope] ?? [];
      // A function that was entered before the refreshes were switched on has no frame.
      if (!frame || !file || !visible) return;
      const { names, variables } = frame.info;
      const memory = this.#bytes();
      frame.values = names.map(() => null);
      const inScope = visible.map((index) => variables[index] as Variable);
      for (const variable of inScope)
        frame.values[names.indexOf(variable.name)] ??= this.#read(frame, variable, memory);
      if (this.#options.isLive) {
        frame.borrowed = inScope.filter(({ type }) => this.table.types[type]?.name.startsWith('&mut '));
        if (frame.borrowed.length > 0) this.#updateCallers(memory);
      }
      if (++this.refreshes === this.stop?.refresh) this.stop.stopping.value = 1;
      this.onChange?.();
      this.#options.onLine?.(frame, file, line);
    },
    variable: (slot: number): Value => this.stack.at(-1)?.values[slot] ?? null,
    leave: (): void => {
      this.stack.pop();
      this.onChange?.();
    },
  };

  /** Forgets the last step. What a logpoint has printed keeps the values from the end of that step. */
  clear(): void {
    this.stack.length = 0;
    this.#decoder.clear();
  }

  /** Reads the callers' `&mut` variables again. A method of the log, for example, changes the `self` of the node that called it. */
  #updateCallers(memory: Uint8Array): void {
    for (const caller of this.stack.slice(0, -1))
      for (const variable of caller.borrowed ?? []) this.#read(caller, variable, memory);
  }

  #bytes(): Uint8Array {
    // A view becomes empty when the memory grows.
    if (this.#view.length === 0) this.#view = new Uint8Array(this.memory.buffer);
    return this.#view;
  }

  #read(frame: Frame, { type, parameter, offsets }: Variable, memory: Uint8Array): Value {
    const layout = this.table.types[type];
    if (!layout || !offsets) return `<${layout?.name}>`;
    const isUnwritten = (at: number, size: number) =>
      size > 0 &&
      memory[at] === this.#marker &&
      new Uint8Array(memory.buffer, at, size).every((byte) => byte === this.#marker);
    try {
      let at = (parameter === null ? frame.base : (frame.parameters[parameter] ?? 0)) + (offsets[0] ?? 0);
      for (const offset of offsets.slice(1)) {
        if (isUnwritten(at, POINTER_BYTES)) return null;
        at = new DataView(memory.buffer).getUint32(at, true) + offset;
      }
      return isUnwritten(at, layout.size) ? null : this.#decoder.variable(memory, type, at);
    } catch {
      return `<${layout.name}>`;
    }
  }
}
