// Makes the site available offline. Only pages with the site bar do this: a figure on someone else's page never does.

/** The name in the site's `trusted-types` directive. */
const POLICY = 'raft-playground-site';

interface Policy {
  createScriptURL(url: string): string;
}

/** Registers the service worker once the page has loaded, so that its downloads do not delay the first visit. */
export function enableOffline(): void {
  if (window !== top) return;
  // Without a secure context, or with storage blocked, the site still works online.
  const start = () => void register().catch((error) => console.info('The site is not available offline.', error));
  if (document.readyState === 'complete') start();
  else addEventListener('load', start);
}

async function register(): Promise<void> {
  const home = document.querySelector('meta[name="raft-playground-home"]') as HTMLMetaElement;
  const { href } = new URL('sw.js', new URL(home.content, location.href));
  const { trustedTypes } = globalThis as { trustedTypes?: { createPolicy(name: string, rules: Policy): Policy } };
  const script = trustedTypes?.createPolicy(POLICY, { createScriptURL: () => href }).createScriptURL(href) ?? href;
  await navigator.serviceWorker?.register(script);
}
