import { startWorker } from './trusted.js';

/** Has one piece of work done by a worker of its own; or else `here`, since a page on another origin may not have one. */
export async function errand<Order, Result>(
  name: Parameters<typeof startWorker>[0],
  order: Order,
  here: (order: Order) => Promise<Result>,
): Promise<Result> {
  let worker: Worker | undefined;
  try {
    return await new Promise<Result>((resolve, reject) => {
      worker = startWorker(name);
      worker.onmessage = ({ data }) => resolve(data);
      worker.onerror = (event) => {
        event.preventDefault();
        reject(event);
      };
      worker.postMessage(order);
    });
  } catch {
    return here(order);
  } finally {
    worker?.terminate();
  }
}
