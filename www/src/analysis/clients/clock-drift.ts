// Clock drift as a lease bounds it: how much faster the fastest clock runs than the slowest. A clock at 80% beside one at 100% has a
// drift of 25%. All values are in thousandths.

export const NORMAL_CLOCK_RATE = 1_000;

/** The drift among clocks, rounded up to a whole percent so that it never seems to be within a margin that it exceeds. */
export function driftOf(rates: readonly number[]): number {
  const slowest = Math.min(...rates);
  return 10 * Math.ceil((100 * (Math.max(...rates) - slowest)) / slowest);
}

/** The rate of the slowest clock that stays within a drift of the normal ones. */
export const slowestRate = (drift: number): number => Math.ceil((1_000 * NORMAL_CLOCK_RATE) / (1_000 + drift));
