// What a learner's module may use. docs/course/build-wasm.md states these.

export const MAX_MODULE_MB = 16;
export const MAX_MEMORY_MB = 256;
/** In one call. In Go, every jump counts as one, those of its garbage collector too. */
export const MAX_ITERATIONS = 100_000_000;
/** What bulk instructions may write in one call. It is apart from the iterations, so that it does not move their limit. */
export const MAX_BULK_BYTES = 2 ** 32;
/** Calls of imported functions in one call. */
export const MAX_IMPORT_CALLS = 100_000;

export const isWasm = (bytes: Uint8Array): boolean => [0, 0x61, 0x73, 0x6d].every((byte, at) => bytes[at] === byte);
