import { failureOf, RaftError } from '../engine/error.js';
import type { CoreStrings } from '../i18n/index.js';
import { pageError } from '../scenario/reasons.js';

export { failureOf };

/** What went wrong, in the user's language. */
export function errorText(error: unknown, t: CoreStrings): string {
  return t.error(failureOf(error));
}

/** Awaits the import of a code or data module, and turns its failure into a `loadFailed` error. */
export async function loadModule<T>(promise: Promise<T>): Promise<T> {
  try {
    return await promise;
  } catch (cause) {
    const reason = cause instanceof Error ? cause.message : String(cause);
    if (cause instanceof TypeError) throw pageError('partNotDownloaded', {}, { cause: reason });
    throw pageError('partNotLoaded', { cause: reason });
  }
}

/** Whether the error is a failed download, so that trying again may work. */
export const isLoadFailure = (error: unknown): boolean => error instanceof RaftError && error.code === 'loadFailed';

/**
 * Runs a call on a cluster, and returns `null` if the cluster was disposed of or has panicked. The store reports a
 * panic, so the caller need not.
 */
export function whileAlive<T>(call: () => T): T | null {
  try {
    return call();
  } catch (error) {
    if (error instanceof RaftError && (error.code === 'disposed' || error.code === 'panic')) return null;
    throw error;
  }
}
