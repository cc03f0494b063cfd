// As much of WASI preview 1 as a language's runtime needs to start, print and panic. It reaches nothing outside the simulation.

import type { Environment } from '../types.js';

const OK = 0;
const EBADF = 8;
const ENOSYS = 52;

const STANDARD_STREAMS = [0, 1, 2];
const FDSTAT_BYTES = 24;
const CHARACTER_DEVICE = 2;

export interface WasiHost {
  /** Throws if the range is outside the module's memory. */
  bytesAt(pointer: number, length: number): Uint8Array;
  write(bytes: Uint8Array): void;
}

export type Import = (...args: number[]) => unknown;

/** Returns the function of each name. */
export function wasi({ random, now }: Environment, { bytesAt, write }: WasiHost): (name: string) => Import {
  const viewAt = (pointer: number, length: number): DataView => {
    const { buffer, byteOffset } = bytesAt(pointer, length);
    return new DataView(buffer, byteOffset, length);
  };
  const store = (value: number, ...pointers: number[]): number => {
    for (const pointer of pointers) viewAt(pointer, 4).setUint32(0, value, true);
    return OK;
  };
  const functions: Record<string, Import> = {
    args_sizes_get: (count, size) => store(0, count, size),
    environ_sizes_get: (count, size) => store(0, count, size),
    args_get: () => OK,
    environ_get: () => OK,
    random_get(pointer, length) {
      const bytes = bytesAt(pointer, length);
      for (let i = 0; i < bytes.length; i++) bytes[i] = random() * 256;
      return OK;
    },
    clock_time_get(_clock, _precision, pointer) {
      // Go's runtime refuses a clock that says 0.
      viewAt(pointer, 8).setBigUint64(0, BigInt(Math.round((now() + 1_000) * 1e6)), true);
      return OK;
    },
    // C's library flushes each line only to a terminal, which is a character device without the right to seek.
    fd_fdstat_get(file, pointer) {
      if (!STANDARD_STREAMS.includes(file)) return EBADF;
      bytesAt(pointer, FDSTAT_BYTES).fill(0).set([CHARACTER_DEVICE]);
      return OK;
    },
    fd_write(_file, list, count, written) {
      const ranges = viewAt(list, 8 * count);
      let total = 0;
      for (let at = 0; at < ranges.byteLength; at += 8) {
        const bytes = bytesAt(ranges.getUint32(at, true), ranges.getUint32(at + 4, true));
        write(bytes);
        total += bytes.length;
      }
      return store(total, written);
    },
    // Go sleeps while it panics.
    poll_oneoff: (_subscriptions, _events, _count, occurred) => store(0, occurred),
    sched_yield: () => OK,
    proc_exit(code) {
      throw new Error(`exit code ${code}`);
    },
    fd_prestat_get: () => EBADF,
  };
  return (name) => (Object.hasOwn(functions, name) ? (functions[name] as Import) : () => ENOSYS);
}
