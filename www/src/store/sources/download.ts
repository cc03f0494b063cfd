import { RaftError } from '../../engine/error.js';
import { engineError } from '../../engine/reasons.js';
import { pageError } from '../../scenario/reasons.js';
import { takeOrFetch } from '../../util/prefetch.js';

/** Fetches a file that the page names, and reads it. */
export async function download<T>(src: string, read: (response: Response) => Promise<T>): Promise<T> {
  let reason: unknown;
  try {
    const response = await takeOrFetch(new URL(src, document.baseURI));
    if (response.ok) return await read(response);
    reason = response.status;
  } catch (cause) {
    // The file has arrived, and `read` has refused it.
    if (cause instanceof RaftError) throw cause;
    reason = cause instanceof Error ? cause.message : cause;
  }
  throw typeof reason === 'number'
    ? pageError('httpError', { name: src, status: reason }, { src })
    : engineError('notLoaded', { name: src, cause: String(reason) }, { src });
}
