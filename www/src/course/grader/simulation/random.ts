// Seeded random numbers and the hash of a run. Both use only integer arithmetic, so every JavaScript engine agrees.

function scramble(value: number): number {
  const a = Math.imul(value ^ (value >>> 16), 0x85eb_ca6b);
  const b = Math.imul(a ^ (a >>> 13), 0xc2b2_ae35);
  return (b ^ (b >>> 16)) >>> 0;
}

/** Numbers from 0 up to but not including 1. Different keys give unrelated sequences. */
export function randomOf(...keys: number[]): () => number {
  let state = keys.reduce((mixed, key) => scramble(mixed + 0x9e37_79b9) ^ key, 0);
  return () => {
    state = (state + 0x9e37_79b9) | 0;
    return scramble(state) / 2 ** 32;
  };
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
