// Seeded random numbers. They need only integer arithmetic, so every JavaScript engine agrees. Stored failures and exam sets
// depend on the exact sequence.

/** 2³² divided by the golden ratio. */
export const WEYL_STEP = 0x9e37_79b9;

/** The finalizer of MurmurHash3. */
export function scramble(value: number): number {
  const a = Math.imul(value ^ (value >>> 16), 0x85eb_ca6b);
  const b = Math.imul(a ^ (a >>> 13), 0xc2b2_ae35);
  return (b ^ (b >>> 16)) >>> 0;
}

/** A scrambled Weyl sequence, as numbers from 0 up to but not including 1. */
export function randomFrom(seed: number): () => number {
  let state = seed;
  return () => {
    state = (state + WEYL_STEP) | 0;
    return scramble(state) / 2 ** 32;
  };
}
