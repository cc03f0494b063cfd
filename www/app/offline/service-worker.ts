// The service worker. Each build has its own cache, and each page is pinned to the build that the host served when the page
// was opened. So a reload always gets the newest build, and an open tab never gets a file of another one.

import { PrecacheController, type PrecacheEntry } from 'workbox-precaching';
import { registerRoute } from 'workbox-routing';
import { Pins } from './pins.js';

/** Set by scripts/lib/service-worker.mjs. */
declare const BUILD: { id: string; files: PrecacheEntry[] };

// TypeScript's libraries for workers and for the DOM exclude each other, so these are the parts in use.
declare const self: {
  registration: ServiceWorkerRegistration;
  clients: { claim(): Promise<void>; matchAll(options: object): Promise<{ id: string }[]> };
  skipWaiting(): Promise<void>;
  addEventListener(type: string, listener: (event: WorkerEvent) => void): void;
};
interface WorkerEvent extends Event {
  clientId: string;
  resultingClientId: string;
  waitUntil(work: Promise<unknown>): void;
}

/** How long a page waits for the host before it starts from the cache. */
const HOST_TIMEOUT_MS = 2_000;
/** The build of a host that names none. It has no cache. */
const UNKNOWN_BUILD = 'unknown';

const { scope } = self.registration;
/** The files whose names contain a hash. */
const ASSETS = `${scope}assets/`;
/** Several copies of the site can share an origin. */
const CACHE_PREFIX = `raft-playground ${scope} build `;
const cacheOf = (build: string): string => CACHE_PREFIX + build;
const pins = new Pins(`raft-playground ${scope} pins`);

const precache: PrecacheController = new PrecacheController({
  cacheName: cacheOf(BUILD.id),
  plugins: [
    {
      // Keys contain the hash of the content, so a file that has not changed is copied from an earlier build.
      async cachedResponseWillBeUsed({ cachedResponse, request, cacheName }) {
        if (cachedResponse) return cachedResponse;
        const earlier = await caches.match(request);
        if (earlier) await (await caches.open(cacheName)).put(request, earlier.clone());
        return earlier;
      },
      // A refused file fails the installation.
      async cacheWillUpdate({ request, response }) {
        const isPage = new URL(request.url).pathname.endsWith('.html');
        return response.ok && (!isPage || (await isOfThisBuild(response.clone()))) ? response : null;
      },
    },
  ],
});
precache.addToCacheList(BUILD.files);

self.addEventListener('install', (event) => {
  void self.skipWaiting();
  void precache.install(event);
});
self.addEventListener('activate', (event) => event.waitUntil(activate()));

registerRoute(
  ({ url }) => fileAt(url) !== null,
  async ({ url, request, event }) => {
    const build = await buildFor(request, event as WorkerEvent);
    const cached = await caches.match(fileAt(url) as string, {
      cacheName: cacheOf(build),
      ignoreSearch: true,
      ignoreVary: true,
    });
    return cached ?? download(request, build);
  },
);

/** Fetches a file that the build's cache lacks, unless the host has replaced it by another build's file of the same name. */
async function download(request: Request, build: string): Promise<Response> {
  const mayDiffer = request.mode !== 'navigate' && !request.url.startsWith(ASSETS);
  if (mayDiffer && ((await hostedBuild()) ?? build) !== build)
    return new Response(null, { status: 409, statusText: 'The site has been updated. Reload the page.' });
  // The HTTP cache may hold an earlier file of the same name.
  return fetch(request, { cache: 'no-cache' });
}

/** Pages have no integrity check, because some hosts rewrite HTML. A page of another build gives itself away by its chunks. */
async function isOfThisBuild(page: Response): Promise<boolean> {
  const chunks = (await page.text()).matchAll(/<(?:script|link)[^>]*"[./]*assets\/([^"]+)"/g);
  return [...chunks].every(([, name]) => precache.getCacheKeyForURL(ASSETS + name));
}

/** The URL of the site's file that a request means, or `null` if it is for something else on this host. */
function fileAt({ origin, pathname }: URL): string | null {
  const url = origin + pathname;
  // Chunks of other builds and the debug engine are not in this build's list.
  if (url.startsWith(ASSETS) || url === `${scope}raft_debug_bg.wasm`) return url;
  // Some hosts redirect `tabs.html` to `tabs`.
  const candidates = url.endsWith('/') ? [`${url}index.html`] : [url, `${url}.html`];
  return candidates.find((candidate) => precache.getCacheKeyForURL(candidate)) ?? null;
}

async function buildFor(request: Request, event: WorkerEvent): Promise<string> {
  const newest = async () => (await hostedBuild()) ?? BUILD.id;
  if (request.mode === 'navigate') {
    event.waitUntil(clientIds().then((ids) => pins.prune(ids)));
    return pins.buildOf(event.resultingClientId, newest);
  }
  const build = await pins.buildOf(event.clientId, newest);
  // A web worker runs the build of the page that starts it.
  return pins.buildOf(event.resultingClientId, async () => build);
}

/** The build that the host serves now, or `null` if the host cannot be reached. */
async function hostedBuild(): Promise<string | null> {
  let id: string;
  try {
    const signal = AbortSignal.timeout(HOST_TIMEOUT_MS);
    // A redirect to a login page must not look like being offline.
    const response = await fetch(`${scope}build-id.txt`, { cache: 'no-store', redirect: 'manual', signal });
    if (response.status >= 500) return null;
    id = (await response.text()).trim();
  } catch {
    return null;
  }
  if (id === BUILD.id) return id;
  if (/^[0-9a-f]{16}$/.test(id)) {
    // The browser tries again at a later navigation if this fails.
    self.registration.update().catch(() => {});
    return id;
  }
  // The site has been removed, or something else is served at its address.
  await self.registration.unregister();
  await deleteBuildsExcept([]);
  return UNKNOWN_BUILD;
}

async function activate(): Promise<void> {
  // Pages that were opened before there was a worker have no pin yet.
  const inUse = await Promise.all((await clientIds()).map((id) => pins.buildOf(id, async () => BUILD.id)));
  await deleteBuildsExcept([BUILD.id, ...inUse]);
  await self.clients.claim();
}

async function deleteBuildsExcept(builds: string[]): Promise<void> {
  const kept = builds.map(cacheOf);
  for (const name of await caches.keys())
    if (name.startsWith(CACHE_PREFIX) && !kept.includes(name)) await caches.delete(name);
}

async function clientIds(): Promise<string[]> {
  return (await self.clients.matchAll({ type: 'all', includeUncontrolled: true })).map(({ id }) => id);
}
