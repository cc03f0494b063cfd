// Gets an answer from a service worker that the browser may stop at any time.

import type { StoreRequest } from './parts.js';

/** What a request needs of the browser. */
export interface WorkerAccess {
  /** The newest worker of the site, which may be installing. */
  find(): Promise<Pick<ServiceWorker, 'postMessage'> | undefined>;
  register(): Promise<unknown>;
  countStoredFiles(): Promise<number>;
}

/** Firefox stops a worker 60 s after its last event, even if its downloads are not finished. */
export const REPEAT_MS = 10_000;
/** A request fails if no file is stored for this long. */
export const STALL_MS = 120_000;

/**
 * Resolves to whether the worker has stored what was asked for. The request is repeated until it is answered: each message keeps
 * a running worker alive, and starts a stopped one, which skips the files that it has stored.
 */
export async function requestStoring(access: WorkerAccess, request: StoreRequest): Promise<boolean> {
  let answer: (isStored: boolean) => void;
  const answered = new Promise<boolean>((resolve) => {
    answer = resolve;
  });
  let stored = 0;
  let storedAtRegistration = -1;

  const send = async () => {
    const worker = await access.find();
    if (worker) {
      const { port1, port2 } = new MessageChannel();
      port1.onmessage = ({ data }) => answer(data === true);
      return worker.postMessage(request, [port2]);
    }
    // A worker that is stopped during the first installation is discarded. Another one is worth a try if that one made progress.
    if (stored <= storedAtRegistration) return answer(false);
    storedAtRegistration = stored;
    await access.register();
  };

  for (let stalledMs = 0; stalledMs < STALL_MS;) {
    send().catch(() => answer(false));
    const isStored = await Promise.race([answered, new Promise<void>((resolve) => setTimeout(resolve, REPEAT_MS))]);
    if (isStored !== undefined) return isStored;
    const before = stored;
    stored = await access.countStoredFiles().catch(() => before);
    stalledMs = stored > before ? 0 : stalledMs + REPEAT_MS;
  }
  return false;
}
