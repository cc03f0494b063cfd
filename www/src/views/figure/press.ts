import { startWorker } from '../../trusted.js';
import { type Order, toFile } from './write.js';

/** Makes a file of a figure: in a worker, or else here, since a page on another origin may not have one. */
export const press = (order: Order): Promise<Blob> => inWorker(order).catch(() => toFile(order));

async function inWorker(order: Order): Promise<Blob> {
  const worker = startWorker('press');
  return new Promise<Blob>((resolve, reject) => {
    worker.onmessage = ({ data }) => resolve(data);
    worker.onerror = (event) => {
      event.preventDefault();
      reject(event);
    };
    worker.postMessage(order);
  }).finally(() => worker.terminate());
}
