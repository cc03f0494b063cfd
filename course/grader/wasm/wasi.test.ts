import { expect, test } from 'vitest';
import { wasi } from './wasi.js';

/** Calls `fd_fdstat_get` with address 8 of a memory that is filled with 0xff. */
function fdstat(file: number): { errno: unknown; memory: Buffer } {
  const memory = Buffer.alloc(40, 0xff);
  const bytesAt = (pointer: number, length: number) => memory.subarray(pointer, pointer + length);
  const system = wasi({ random: () => 0, now: () => 0 }, { bytesAt, write: () => {} });
  return { errno: system('fd_fdstat_get')(file, 8), memory };
}

test.for([0, 1, 2])('descriptor %i is a terminal, so that C does not buffer its lines', (file) => {
  // File type 2, a character device, with no flags and no rights.
  const memory = Buffer.alloc(40, 0xff).fill(0, 8, 32).fill(2, 8, 9);
  expect(fdstat(file)).toEqual({ errno: 0, memory });
});

test.for([-1, 3])('descriptor %i gives EBADF', (file) => {
  expect(fdstat(file)).toEqual({ errno: 8, memory: Buffer.alloc(40, 0xff) });
});
