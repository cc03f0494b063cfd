import { signal } from '@preact/signals-core';

/**
 * Why the user's work is not being stored, the most specific reason first.
 *
 * - `tooLong`: the run that is shown is too long.
 * - `notLoaded`: the site's code for the list of recent runs could not be downloaded.
 * - `refused`: storage is full, blocked or silent.
 */
const PROBLEMS = ['tooLong', 'notLoaded', 'refused'] as const;
export type StorageProblem = (typeof PROBLEMS)[number];

/** The warning that work is not being stored. It stays until the problem ends, or until the user dismisses it. */
export class StorageWarning {
  readonly #present = signal<Partial<Record<StorageProblem, 'shown' | 'dismissed' | undefined>>>({});

  /** Reading it subscribes to it. */
  get problem(): StorageProblem | undefined {
    return PROBLEMS.find((problem) => this.#present.value[problem] === 'shown');
  }

  set(problem: StorageProblem, isPresent: boolean): void {
    const present = this.#present.peek();
    if (isPresent !== (present[problem] !== undefined))
      this.#present.value = { ...present, [problem]: isPresent ? 'shown' : undefined };
  }

  dismiss(): void {
    const { problem } = this;
    if (problem) this.#present.value = { ...this.#present.peek(), [problem]: 'dismissed' };
  }
}
