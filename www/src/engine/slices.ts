import { pause } from './pause.js';

/** How long a page may be kept waiting. */
const SLICE_MS = 10;

/** Carries out long work that yields wherever it can be left for a moment. Now and then the page has its turn there. */
export async function inSlices<T>(work: Iterator<void, T>): Promise<T> {
  let began = performance.now();
  for (;;) {
    const next = work.next();
    if (next.done) return next.value;
    if (performance.now() - began < SLICE_MS) continue;
    await pause();
    began = performance.now();
  }
}
