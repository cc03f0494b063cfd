// A fold draws its entries as thin spines. Where it has more entries than spines, a spine stands for several that look alike.

import type { RunState } from '../../../engine/run.js';
import { contains, type Span } from '../axis.js';
import { type Column, lastOf } from './layout.js';

const SPINE_PX = 6;
const MIN_SPINE_PX = 3;

export const maxSpines = ({ px }: Column): number => Math.floor((px - 4) / MIN_SPINE_PX);

/** Divides a fold into spines. One begins at each of `starts` while there is room, so the most important come first. */
export function spinesOf(fold: Column, starts: readonly number[]): Span[] {
  const spines = [...new Set([fold.first, ...starts.filter((index) => contains(fold, index))])]
    .slice(0, maxSpines(fold))
    .sort((a, b) => a - b)
    .map((first, i, all) => ({ first, count: (all[i + 1] ?? lastOf(fold) + 1) - first }));
  while (spines.length < Math.min(fold.count, Math.floor((fold.px - 4) / SPINE_PX))) {
    const longest = spines.reduce((a, b) => (b.count > a.count ? b : a));
    const { first, count } = longest;
    const half = Math.ceil(count / 2);
    spines.splice(spines.indexOf(longest), 1, { first, count: half }, { first: first + half, count: count - half });
  }
  return spines;
}

export interface TermStart {
  term: number;
  first: number;
}

/** Finds where terms begin, without reading whole logs. */
export class Terms {
  readonly #run: RunState;
  /** Where each term was last seen to begin. That is nearly always right for the next log too. */
  readonly #guesses = new Map<number, number>();

  constructor(run: RunState) {
    this.#run = run;
  }

  at(server: number, index: number): number {
    return this.#run.log(server, index, 1).entries[0]?.term ?? 0;
  }

  /** Up to `most` terms of a server's entries from `first` to `last`, the latest first. */
  within(server: number, first: number, last: number, most: number): TermStart[] {
    const found: TermStart[] = [];
    for (let high = last; high >= first && found.length < most; high--) {
      const term = this.at(server, high);
      let low = first;
      const probe = (index: number) => {
        if (index < low || index >= high) return;
        if (this.at(server, index) === term) high = index;
        else low = index + 1;
      };
      const guess = Math.max(first, this.#guesses.get(term) ?? first);
      probe(guess);
      probe(guess - 1);
      while (low < high) probe(Math.floor((low + high) / 2));
      if (high > first) this.#guesses.set(term, high);
      found.push({ term, first: high });
    }
    return found;
  }
}
