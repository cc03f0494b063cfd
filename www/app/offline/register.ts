// Makes the site available offline. Only pages with the site bar do this: a figure on someone else's page never does.

import type { StoreRequest } from './parts.js';

/** The name in the site's `trusted-types` directive. */
const POLICY = 'raft-playground-site';

interface Policy {
  createScriptURL(url: string): string;
}

/**
 * Registers the service worker once the page has loaded, so that its downloads do not delay the first visit. `control` is the bar's
 * "Save for offline use", which is shown only where that works.
 */
export function enableOffline(control: HTMLElement): void {
  if (window !== top) return;
  // Without a secure context, or with storage blocked, the site still works online.
  const start = () =>
    void register(control).catch((error) => console.info('The site is not available offline.', error));
  if (document.readyState === 'complete') start();
  else addEventListener('load', start);
}

async function register(control: HTMLElement): Promise<void> {
  const home = document.querySelector('meta[name="raft-playground-home"]') as HTMLMetaElement;
  const { href } = new URL('sw.js', new URL(home.content, location.href));
  const { trustedTypes } = globalThis as { trustedTypes?: { createPolicy(name: string, rules: Policy): Policy } };
  const script = trustedTypes?.createPolicy(POLICY, { createScriptURL: () => href }).createScriptURL(href) ?? href;
  if (!navigator.serviceWorker) return;
  await navigator.serviceWorker.register(script);
  offerSaving(control);
  // On a first visit, the worker has not seen the requests of this page.
  await navigator.serviceWorker.ready;
  const urls = [location.href, ...performance.getEntriesByType('resource').map(({ name }) => name)];
  await ask({ type: 'storeUsed', urls });
}

function offerSaving(control: HTMLElement): void {
  const button = control.querySelector('button') as HTMLButtonElement;
  const show = (state: string) => {
    for (const text of control.querySelectorAll<HTMLElement>('[role="status"] > *'))
      text.hidden = text.dataset.t !== state;
  };
  button.addEventListener('click', async () => {
    show('offlineSaving');
    show((await ask({ type: 'storeAll' }).catch(() => false)) ? 'offlineSaved' : 'offlineFailed');
  });
  control.hidden = false;
}

/** Resolves to whether the worker has stored what was asked for. */
async function ask(request: StoreRequest): Promise<boolean> {
  const registration = await navigator.serviceWorker.getRegistration();
  const worker = registration?.installing ?? registration?.waiting ?? registration?.active;
  if (!worker) return false;
  const { port1, port2 } = new MessageChannel();
  return new Promise((resolve) => {
    port1.onmessage = ({ data }) => resolve(data === true);
    // A worker whose installation fails never answers.
    worker.addEventListener('statechange', () => worker.state === 'redundant' && resolve(false));
    worker.postMessage(request, [port2]);
  });
}
