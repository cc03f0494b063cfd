// Makes the site available offline. Only pages with the site bar do this: a figure on someone else's page never does.

import { requestStoring, type WorkerAccess } from './request.js';
import { storedUrls } from './stored-files.js';

/** The name in the site's `trusted-types` directive. */
const POLICY = 'raft-playground-site';

interface Policy {
  createScriptURL(url: string): string;
}

/** How long the worker's downloads wait for the engine's. */
const ENGINE_WAIT_MS = 10_000;

/**
 * Registers the service worker once the page and its engine have loaded, so that its downloads do not delay the first visit. Under
 * Save-Data only `control` does, which is the bar's "Save for offline use".
 */
export function enableOffline(control: HTMLElement, loadsEngine: boolean): void {
  if (window !== top) return;
  // Without a secure context, or with storage blocked, the site still works online.
  start(control, loadsEngine).catch((error) => {
    control.hidden = true;
    console.info('The site is not available offline.', error);
  });
}

async function start(control: HTMLElement, loadsEngine: boolean): Promise<void> {
  if (!navigator.serviceWorker) return;
  const home = document.querySelector('meta[name="raft-playground-home"]') as HTMLMetaElement;
  const scope = new URL(home.content, location.href).href;
  const access = workerAccess(scope);
  offerSaving(control, access);
  if (document.readyState !== 'complete') await new Promise((resolve) => addEventListener('load', resolve));
  // A worker from an earlier page is kept installing and up to date.
  if (!(await access.find())) {
    if ((navigator as { connection?: { saveData?: boolean } }).connection?.saveData) return;
    if (loadsEngine) await engineOrTimeout();
  }
  // A worker answers only once it is installed, so even an empty request keeps it alive until then.
  const keepInstalling = () => void requestStoring(access, { type: 'storeUsed', urls: [] });
  // Registering may wait for an installation that an earlier page has begun.
  keepInstalling();
  (await access.register()).addEventListener('updatefound', keepInstalling);
  // On a first visit, the worker has not seen the requests of this page.
  await navigator.serviceWorker.ready;
  const urls = [location.href, ...performance.getEntriesByType('resource').map(({ name }) => name)];
  await requestStoring(access, { type: 'storeUsed', urls });
}

function workerAccess(scope: string) {
  const href = `${scope}sw.js`;
  const { trustedTypes } = globalThis as { trustedTypes?: { createPolicy(name: string, rules: Policy): Policy } };
  const script = trustedTypes?.createPolicy(POLICY, { createScriptURL: () => href }).createScriptURL(href) ?? href;
  return {
    async find() {
      const registration = await navigator.serviceWorker.getRegistration();
      // Another application on this host may have a worker for a folder above the site.
      if (registration?.scope !== scope) return undefined;
      return registration.installing ?? registration.waiting ?? registration.active ?? undefined;
    },
    register: () => navigator.serviceWorker.register(script),
    countStoredFiles: async () => (await storedUrls(scope)).length,
  } satisfies WorkerAccess;
}

function engineOrTimeout(): Promise<void> {
  return new Promise((resolve) => {
    const observer = new PerformanceObserver((entries) => {
      if (entries.getEntries().some(({ name }) => name.endsWith('.wasm'))) finish();
    });
    const finish = () => {
      observer.disconnect();
      resolve();
    };
    observer.observe({ type: 'resource', buffered: true });
    setTimeout(finish, ENGINE_WAIT_MS);
  });
}

function offerSaving(control: HTMLElement, access: WorkerAccess): void {
  const button = control.querySelector('button') as HTMLButtonElement;
  const show = (state: string) => {
    for (const text of control.querySelectorAll<HTMLElement>('[role="status"] > *'))
      text.hidden = text.dataset.t !== state;
  };
  button.addEventListener('click', async () => {
    show('offlineSaving');
    // A request would register a missing worker too, but reach it only when it is repeated.
    if (!(await access.find())) await access.register().catch(() => {});
    show((await requestStoring(access, { type: 'storeAll' })) ? 'offlineSaved' : 'offlineFailed');
  });
  control.hidden = false;
}
