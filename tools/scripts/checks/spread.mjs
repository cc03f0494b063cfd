// How benchmarks report repeated measurements.

/** @param {number[]} values */
export const median = (values) => values.toSorted((a, b) => a - b)[values.length >> 1] ?? Number.NaN;

/**
 * "1.5 (1.2 to 2.0)": the median, the lowest and the highest value.
 *
 * @param {number[]} values
 * @param {number} [digits] Digits after the decimal point.
 */
export function spread(values, digits = 0) {
  const [middle, lowest, highest] = [median(values), Math.min(...values), Math.max(...values)].map((value) =>
    value.toLocaleString('en', { minimumFractionDigits: digits, maximumFractionDigits: digits }),
  );
  return `${middle} (${lowest} to ${highest})`;
}
