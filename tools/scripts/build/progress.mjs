// How far a step has come, read from the output of the compilers and test runners that it starts.

import { AsyncLocalStorage } from 'node:async_hooks';

/** Cargo names a crate when it begins with it, and says nothing when it is done. */
const CRATE_BEGUN = /^ *(?:Compiling|Checking|Documenting) (\S+) v/;
const CRATES_DONE = /^ *Finished /;
/** A result of nextest, or of Cargo's own runner. */
const RUST_TEST = /^ *(?:PASS|FAIL) \[|^test .* \.\.\. (?:ok|FAILED)$/;
/** Vitest's line for a finished file, as in ` ✓ |unit| a.test.ts (12 tests | 3 skipped) 5ms`. */
const TEST_FILE = /^ *[✓❯] .*\.ts \((\d+) tests?(?:[^)]*?(\d+) skipped)?[^)]*\)/;

/** @type {(count: number, noun: string) => string} */
const counted = (count, noun) => `${count} ${noun}${count === 1 ? '' : 's'}`;

export class Progress {
  #crates = 0;
  /** @type {string | undefined} The crate that began last, until Cargo has finished. */
  #crate;
  #tests = 0;

  /** @param {string} line */
  read(line) {
    const [, crate] = CRATE_BEGUN.exec(line) ?? [];
    const [, tests, skipped = 0] = TEST_FILE.exec(line) ?? [];
    if (crate) this.#crates += 1;
    if (crate || CRATES_DONE.test(line)) this.#crate = crate;
    if (tests) this.#tests += Number(tests) - Number(skipped);
    if (RUST_TEST.test(line)) this.#tests += 1;
  }

  /** @returns {string} */
  describe() {
    if (this.#crate) return `compiling ${this.#crate}, after ${counted(this.#crates - 1, 'other crate')}`;
    if (this.#tests > 0) return `${counted(this.#tests, 'test')} done`;
    return this.#crates > 0 ? `${counted(this.#crates, 'crate')} compiled` : 'still running';
  }
}

/** @type {AsyncLocalStorage<Progress>} That of the step on whose behalf code is running. */
export const currentProgress = new AsyncLocalStorage();
