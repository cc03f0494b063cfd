// Seeded random numbers and the hash of a run. Both use only integer arithmetic, so every JavaScript engine agrees.

import { randomFrom, scramble, WEYL_STEP } from '../../../www/src/util/random.js';

/** Numbers from 0 up to but not including 1. Different keys give unrelated sequences. */
export function randomOf(...keys: number[]): () => number {
  return randomFrom(keys.reduce((mixed, key) => scramble(mixed + WEYL_STEP) ^ key, 0));
}

/** Two 32-bit multiplicative hashes. It tells runs apart, and is not cryptographic. */
export class Hash {
  #low = 0x811c_9dc5;
  #high = 0x1b87_3593;

  add(value: unknown): void {
    const text = `${JSON.stringify(value)}\n`;
    for (let i = 0; i < text.length; i++) {
      const code = text.charCodeAt(i);
      this.#low = Math.imul(this.#low ^ code, 0x0100_0193);
      this.#high = Math.imul(((this.#high << 5) | (this.#high >>> 27)) ^ code, 0x5bd1_e995);
    }
  }

  toString(): string {
    return [this.#high, this.#low].map((half) => scramble(half).toString(16).padStart(8, '0')).join('');
  }
}
