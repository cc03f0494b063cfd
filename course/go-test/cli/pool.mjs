// Runs jobs in parallel, but reports them in order, so that the report does not depend on the number of cores.

/** Bounds the results, and so the files, that wait behind a slow job. */
const MAX_WAITING_PER_WORKER = 16;

/**
 * @template T
 * @param {number} count
 * @param {number} workers
 * @param {(index: number) => Promise<T>} start
 * @returns {AsyncGenerator<T>}
 */
export async function* inOrder(count, workers, start) {
  /** @type {Promise<T>[]} */
  const results = [];
  let started = 0;
  let running = 0;
  const onEnd = () => {
    running -= 1;
    fill();
  };
  const fill = () => {
    while (started < count && running < workers && results.length < workers * MAX_WAITING_PER_WORKER) {
      const result = start(started);
      started += 1;
      running += 1;
      results.push(result);
      result.then(onEnd, onEnd);
    }
  };
  try {
    fill();
    for (let result = results.shift(); result; result = results.shift()) {
      yield await result;
      fill();
    }
  } finally {
    // After an error, no more jobs start.
    started = count;
  }
}
