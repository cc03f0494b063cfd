// Shows an error as a notice or in place of the run, and offers to retry a failed download.

import { untracked } from '@preact/signals-core';
import { failureOf, RaftError } from '../engine/error.js';
import { withAllWords } from '../i18n/index.js';
import { errorText } from './failure.js';
import type { Store } from './store.js';

/** Whether an error leaves the run as it was. */
export const isRefusal = (error: unknown): boolean => error instanceof RaftError && error.code !== 'panic';

/** Dispatches the `error` event, and shows the error: as a notice if `keepsRun`, or else in place of the run. */
export function showFailure(store: Store, error: unknown, keepsRun: boolean): void {
  const failure = failureOf(error);
  const detail = { code: failure.code || 'internal', message: failure.message };
  // The documented detail has only two fields. The lesson page also needs the failure, so that is a non-enumerable one.
  // A figure without a run is no error for the page, which may still be about to give it one.
  if (failure.reason !== 'namesNoRun')
    store.host.notify('error', Object.defineProperty(detail, 'failure', { value: failure }));
  showError(store, error, keepsRun);
}

/** Shows the error without dispatching an event. */
export function showError(store: Store, error: unknown, keepsRun: boolean): void {
  if (keepsRun) store.say(errorText(error, store.t), true);
  else {
    store.close();
    const isPanic = error instanceof RaftError && error.code === 'panic';
    const report = isPanic ? JSON.stringify(error.details, null, 1) : '';
    store.set({ fatal: { kind: isRefusal(error) ? 'load' : 'panic', error, report } });
  }
  translate(store, error, keepsRun ? 'notice' : 'fatal');
}

/** Translates the error that is shown. A recorded figure downloads the translations only now. If that fails, the English text stays. */
function translate(store: Store, error: unknown, field: 'notice' | 'fatal'): void {
  const shown = untracked(() => store.state[field]);
  const words = store.t;
  if (words.tag === 'en') return;
  withAllWords(words, (t) => {
    if (t !== words && store.state[field] === shown) store.set({ [field]: { ...shown, text: errorText(error, t) } });
  });
}

/** Says that a download has failed, with a button that calls `retry`. */
export function offerRetry(store: Store, retry: () => void): void {
  const retryOnce = () => {
    store.say('');
    retry();
  };
  store.set({ notice: { text: store.t.partNotLoaded, problem: true, retry: retryOnce } });
}

/** Removes that notice, once the download has succeeded. */
export function withdrawRetry(store: Store): void {
  if (untracked(() => store.state.notice.retry)) store.say('');
}
