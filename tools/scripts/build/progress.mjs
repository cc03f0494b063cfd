// How far a step has come, read from the output of the compilers and test runners that it starts.

import { AsyncLocalStorage } from 'node:async_hooks';

/** Cargo names a crate when it begins with it, and says nothing when it is done. */
const CRATE_BEGUN = /^ *(?:Compiling|Checking|Documenting) \S+ v/;
const CRATES_DONE = /^ *Finished /;
/** A result of nextest, or of Cargo's own runner. */
const RUST_TEST = /^ *(?:PASS|FAIL) \[|^test .* \.\.\. (?:ok|FAILED)$/;
/** Vitest's line for a finished file, as in ` ✓ |unit| a.test.ts (12 tests | 3 skipped) 5ms`. */
const TEST_FILE = /^ *[✓❯] .*\.ts \((\d+) tests?(?:[^)]*?(\d+) skipped)?[^)]*\)/;

/** @type {(count: number, noun: string) => string} */
const counted = (count, noun) => `${count} ${noun}${count === 1 ? '' : 's'}`;

export class Progress {
  #crates = 0;
  #isCompiling = false;
  #tests = 0;

  /** @param {string} line */
  read(line) {
    const isCrate = CRATE_BEGUN.test(line);
    const [, tests, skipped = 0] = TEST_FILE.exec(line) ?? [];
    if (isCrate) this.#crates += 1;
    if (isCrate || CRATES_DONE.test(line)) this.#isCompiling = isCrate;
    if (tests) this.#tests += Number(tests) - Number(skipped);
    if (RUST_TEST.test(line)) this.#tests += 1;
  }

  /** @returns {string} */
  describe() {
    if (this.#isCompiling) return `${counted(this.#crates, 'crate')} compiled or in progress`;
    if (this.#tests > 0) return `${counted(this.#tests, 'test')} done`;
    return this.#crates > 0 ? `${counted(this.#crates, 'crate')} compiled` : 'still running';
  }
}

/** @type {AsyncLocalStorage<Progress>} That of the step on whose behalf code is running. */
export const currentProgress = new AsyncLocalStorage();
