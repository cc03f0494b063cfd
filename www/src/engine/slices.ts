import { pause } from './pause.js';

/** How long a page may be kept waiting. */
const SLICE_MS = 8;

/**
 * Carries out long work that yields wherever it can be left for a moment. Now and then the page has its turn there, and once more at
 * the end of work that was long: whoever waits for that has much to do with it.
 */
export async function inSlices<T>(work: Iterator<void, T>): Promise<T> {
  const start = performance.now();
  for (let began = start; ; ) {
    const next = work.next();
    if (performance.now() - (next.done ? start : began) >= SLICE_MS) {
      await pause();
      began = performance.now();
    }
    if (next.done) return next.value;
  }
}
