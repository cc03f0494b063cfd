// Rewrites a WebAssembly module so that it traps in an endless loop, and when its memory grows too large.
//
// A count of loop iterations gives the same run in Node and in every browser, which a time limit would not. One bulk
// instruction, such as `memory.fill`, does the work of a whole loop, so the bytes that those write are counted too.

import { leb128, readLeb128 } from '../../../www/src/util/leb128.js';

/** The exported global that holds the iterations that a call has left. The module traps when it reaches 0. */
export const FUEL = 'raft:fuel';
/** The same for bytes. The first bulk instruction after they are spent sets `FUEL` to 0, and traps. */
export const BULK = 'raft:bulk';

// Section ids.
const MEMORIES = 5;
const GLOBALS = 6;
const EXPORTS = 7;
const CODE = 10;

// Opcodes and types.
const LOOP = 0x03;
const RETURN_CALL = 0x12;
const RETURN_CALL_INDIRECT = 0x13;
const RETURN_CALL_REF = 0x15;
const MEMORY_GROW = 0x40;
const GLOBAL_GET = 0x23;
const GLOBAL_SET = 0x24;
const MEMORY_SIZE = 0x3f;
const I32_CONST = 0x41;
const I32_EQZ = 0x45;
const I32_GT_U = 0x4b;
const I32_SUB = 0x6b;
const I64_CONST = 0x42;
const I64_LT_S = 0x53;
const I64_SUB = 0x7d;
const I64_MUL = 0x7e;
const I64_EXTEND_I32_U = 0xad;
const I32 = 0x7f;
const I64 = 0x7e;
const MUTABLE = 1;
const UNREACHABLE = 0x00;
const END = 0x0b;
const IF = [0x04, 0x40];
const TRAP_IF = [...IF, UNREACHABLE, END];
/** The instructions after the prefix 0xfc whose last operand is a size: init, copy and fill. */
const MEMORY_BULK = [8, 10, 11];
/** The same for tables, and `table.grow`. */
const TABLE_BULK = [12, 14, 15, 17];
/** Writing an element of a table takes about as long as writing this many bytes. */
const BYTES_PER_ELEMENT = 1_024;
const WITH_ONE_NUMBER = new Set([
  ...[0x07, 0x08, 0x09, 0x0c, 0x0d, 0x10, 0x12, 0x14, 0x15, 0x18, 0x20, 0x21, 0x22, 0x23, 0x24, 0x25, 0x26],
  ...[0x3f, 0x40, 0x41, 0x42, 0xd0, 0xd2, 0xd5, 0xd6],
]);

type Part = ArrayLike<number>;

/** The instructions that are inserted. */
interface Checks {
  burn: Part;
  checkMemory: Part;
  /** By the number after the prefix 0xfc. */
  bulk: Map<number, Part>;
}

/** `bytes` must be a valid module that has exports and imports no global. */
export function guard(bytes: Uint8Array, fuel: number, maxPages: number, bulkBytes: number): Uint8Array<ArrayBuffer> {
  const sections: { id: number; body: Uint8Array }[] = [];
  for (const reader = new Reader(bytes.subarray(8)); !reader.isDone;)
    sections.push({ id: reader.byte(), body: reader.sized() });
  if (!sections.some(({ id }) => id === GLOBALS))
    sections.splice(
      sections.findIndex(({ id }) => id === EXPORTS),
      0,
      { id: GLOBALS, body: Uint8Array.of(0) },
    );
  const readerOf = (section: number) => new Reader(sections.find(({ id }) => id === section)?.body ?? new Uint8Array());
  const globals = readerOf(GLOBALS).number();
  const fuelLeft = leb128(globals);
  const bytesLeft = leb128(globals + 1);
  const size = leb128(globals + 2);
  const burn = [
    [GLOBAL_GET, fuelLeft, I32_CONST, 1, I32_SUB, GLOBAL_SET, fuelLeft],
    [GLOBAL_GET, fuelLeft, I32_EQZ, TRAP_IF],
  ].flat(2);
  // It checks before it subtracts, so that a size beyond the memory still gets the engine's own trap.
  const countBytes = (weight: number) =>
    [
      [GLOBAL_GET, bytesLeft, I64_CONST, 0, I64_LT_S, IF, I32_CONST, 0, GLOBAL_SET, fuelLeft, UNREACHABLE, END],
      [GLOBAL_SET, size, GLOBAL_GET, bytesLeft, GLOBAL_GET, size, I64_EXTEND_I32_U, I64_CONST, leb128(weight), I64_MUL],
      [I64_SUB, GLOBAL_SET, bytesLeft, GLOBAL_GET, size],
    ].flat(2);
  const bulk: Checks['bulk'] = new Map();
  // With a 64-bit memory, the sizes have another type.
  if (!is64Bit(readerOf(MEMORIES))) {
    for (const number of MEMORY_BULK) bulk.set(number, countBytes(1));
    for (const number of TABLE_BULK) bulk.set(number, countBytes(BYTES_PER_ELEMENT));
  }
  const checkMemory = [MEMORY_SIZE, 0, I32_CONST, ...leb128(maxPages), I32_GT_U, ...TRAP_IF];

  const rewrite = (id: number, body: Uint8Array): Uint8Array => {
    if (id !== GLOBALS && id !== EXPORTS && id !== CODE) return body;
    const reader = new Reader(body);
    const count = reader.number();
    if (id === CODE) {
      const functions = Array.from({ length: count }, () => guardFunction(reader.sized(), { burn, checkMemory, bulk }));
      return join([leb128(count), ...functions.flatMap((code) => [leb128(code.length), code])]);
    }
    const added =
      id === GLOBALS
        ? [
            [I32, MUTABLE, I32_CONST, ...leb128(fuel), END],
            [I64, MUTABLE, I64_CONST, ...leb128(bulkBytes), END],
            [I32, MUTABLE, I32_CONST, 0, END],
          ]
        : [globalExport(FUEL, fuelLeft), globalExport(BULK, bytesLeft)];
    return join([leb128(count + added.length), body.subarray(reader.at), ...added]);
  };
  const parts = sections.flatMap(({ id, body }): Part[] => {
    const rewritten = rewrite(id, body);
    return [[id], leb128(rewritten.length), rewritten];
  });
  return join([bytes.subarray(0, 8), ...parts]);
}

const globalExport = (name: string, index: number[]): Part => [
  name.length,
  ...new TextEncoder().encode(name),
  3,
  ...index,
];

/** Reads the flags of the first memory in its section. */
const is64Bit = (memories: Reader): boolean => memories.number() > 0 && (memories.byte() & 4) !== 0;

/** A function with instructions for garbage-collected types stays as it is. */
function guardFunction(code: Uint8Array, { burn, checkMemory, bulk }: Checks): Uint8Array {
  const reader = new Reader(code);
  const parts: Part[] = [];
  let copied = 0;
  const insert = (at: number, part: Part) => {
    parts.push(code.subarray(copied, at), part);
    copied = at;
  };
  for (let locals = reader.number(); locals > 0; locals--) {
    reader.number();
    reader.type();
  }
  while (!reader.isDone) {
    const opcode = reader.byte();
    if (opcode === 0xfb) return code;
    if (opcode === RETURN_CALL || opcode === RETURN_CALL_INDIRECT || opcode === RETURN_CALL_REF)
      insert(reader.at - 1, burn);
    const count = opcode === 0xfc && bulk.get(new Reader(code.subarray(reader.at)).number());
    if (count) insert(reader.at - 1, count);
    skipOperands(reader, opcode);
    if (opcode === LOOP) insert(reader.at, burn);
    if (opcode === MEMORY_GROW) insert(reader.at, checkMemory);
  }
  return parts.length === 0 ? code : join([...parts, code.subarray(copied)]);
}

/** By the binary format of the WebAssembly specification, release 3.0. */
function skipOperands(reader: Reader, opcode: number): void {
  if (WITH_ONE_NUMBER.has(opcode)) reader.numbers(1);
  else if (opcode >= 0x28 && opcode <= 0x3e) reader.address();
  else if ((opcode >= 0x02 && opcode <= 0x04) || opcode === 0x06) reader.type();
  else if (opcode === 0x11 || opcode === 0x13) reader.numbers(2);
  else if (opcode === 0x0e) reader.numbers(reader.number() + 1);
  else if (opcode === 0x43 || opcode === 0x44) reader.at += opcode === 0x43 ? 4 : 8;
  else if (opcode === 0x1c) for (let types = reader.number(); types > 0; types--) reader.type();
  else if (opcode === 0x1f) {
    reader.type();
    for (let catches = reader.number(); catches > 0; catches--) reader.numbers(reader.byte() < 2 ? 2 : 1);
  } else if (opcode === 0xfc) {
    const bulk = reader.number();
    if (bulk >= 8 && bulk <= 17) reader.numbers(bulk <= 14 && bulk % 2 === 0 ? 2 : 1);
  } else if (opcode === 0xfd) {
    const vector = reader.number();
    if (vector <= 11 || (vector >= 84 && vector <= 93)) reader.address();
    if (vector === 12 || vector === 13) reader.at += 16;
    if ((vector >= 21 && vector <= 34) || (vector >= 84 && vector <= 91)) reader.at += 1;
  } else if (opcode === 0xfe) {
    if (reader.number() === 3) reader.at += 1;
    else reader.address();
  }
}

class Reader {
  at = 0;
  readonly #bytes: Uint8Array;

  constructor(bytes: Uint8Array) {
    this.#bytes = bytes;
  }

  get isDone(): boolean {
    return this.at >= this.#bytes.length;
  }

  byte(): number {
    return this.#bytes[this.at++] ?? 0;
  }

  number(): number {
    return readLeb128(() => this.byte());
  }

  numbers(count: number): void {
    for (let i = 0; i < count; i++) this.number();
  }

  /** The type of a value or a block. That of a reference is followed by what it refers to. */
  type(): void {
    const first = this.#bytes[this.at];
    this.numbers(first === 0x63 || first === 0x64 ? 2 : 1);
  }

  /** An alignment, which says whether the number of a memory follows, and an offset. */
  address(): void {
    this.numbers(this.number() & 0x40 ? 2 : 1);
  }

  sized(): Uint8Array {
    const length = this.number();
    this.at += length;
    return this.#bytes.subarray(this.at - length, this.at);
  }
}

function join(parts: Part[]): Uint8Array<ArrayBuffer> {
  const joined = new Uint8Array(parts.reduce((sum, { length }) => sum + length, 0));
  let at = 0;
  for (const part of parts) {
    joined.set(part, at);
    at += part.length;
  }
  return joined;
}
