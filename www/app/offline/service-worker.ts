// The service worker. Each build has its own cache, and each page is pinned to the build that the host served when the page
// was opened. So a reload always gets the newest build, and an open tab never gets a file of another one.
//
// For each navigation, the worker asks the host for build-id.txt:
// - Another build: the page loads from the network while that build is stored.
// - A failure, 429 or no answer in time: the page starts from the stored build.
// - A login (401, 403 or a redirect): the page loads from the network, and the stored build is kept.
// - 404, 410 or no build id: the worker removes itself and its caches.
//
// An incomplete upload is not stored, and is tried again on a later visit: scripts, styles and wasm are checked against their
// hashes, and pages by the hash that each one carries. No tab is reloaded. The next update deletes the caches that no tab uses.

import { registerRoute } from 'workbox-routing';
import { BuildCache, type BuildFile, type Pack } from './build-cache.js';
import { ALL_PARTS, type Part, partOf, type StoreRequest } from './parts.js';
import { Pins } from './pins.js';
import { cachePrefix, storedUrls } from './stored-files.js';

/** Set by tools/scripts/build/service-worker.mjs. */
declare const BUILD: { id: string; files: BuildFile[]; packs: Pack[] };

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
  data: StoreRequest | null;
  ports: MessagePort[];
  waitUntil(work: Promise<unknown>): void;
}

/** How long a page waits for the host before it starts from the cache. */
const HOST_TIMEOUT_MS = 2_000;
/** The build of a host that names none, or does not let the visitor in. It has no cache. */
const UNKNOWN_BUILD = 'unknown';
const NOT_STORED_PAGE = `<!doctype html><html lang="en"><meta charset="utf-8"><meta name="viewport" content="width=device-width">
<meta name="color-scheme" content="light dark"><title>Offline · Raft playground</title>
<body style="max-width: 600px; margin: 40px auto; padding: 0 20px; font: 16px/1.6 system-ui, sans-serif">
<h1>This page is not available offline yet</h1>
<p>Open it once while you are online, or choose More, Save for offline use.</p>
<p lang="zh-Hans">这个页面还没有离线保存。请联网后打开一次，或选择“更多”里的“保存以供离线使用”。</p>
<p><a href="${self.registration.scope}">Raft playground</a></p>`;

const { scope } = self.registration;
/** The files whose names contain a hash. */
const ASSETS = `${scope}assets/`;
const CACHE_PREFIX = cachePrefix(scope);
const cacheOf = (build: string): string => CACHE_PREFIX + build;
const pins = new Pins(`raft-playground ${scope} pins`);

const ownCache = new BuildCache(cacheOf(BUILD.id), scope, BUILD.files, BUILD.packs);
/** A worker that starts without an `install` event has been installed before. */
let installation = Promise.resolve();

self.addEventListener('install', (event) => {
  void self.skipWaiting();
  // What was available offline before an update stays so.
  installation = storedUrls(scope).then((urls) => ownCache.storeParts(partsOf(urls)));
  event.waitUntil(installation);
});
self.addEventListener('activate', (event) => event.waitUntil(activate()));
self.addEventListener('message', (event) => {
  const { data, ports } = event;
  if (data?.type !== 'storeAll' && data?.type !== 'storeUsed') return;
  const parts = data.type === 'storeAll' ? ALL_PARTS : partsOf(data.urls);
  const stored = installation.then(() => storeParts(parts)).catch(() => false);
  event.waitUntil(stored.then((isStored) => ports[0]?.postMessage(isStored)));
});

registerRoute(
  ({ url }) => fileAt(url) !== null,
  async ({ url, request, event }) => {
    const file = fileAt(url) as string;
    const build = await buildFor(request, event as WorkerEvent);
    const stored = () => caches.match(file, { cacheName: cacheOf(build), ignoreSearch: true, ignoreVary: true });
    const cached = await stored();
    if (cached) return cached;
    const parts = partsOf([file]);
    if (build === BUILD.id && parts.length > 0) {
      // Storing the file first saves a second download. If that fails, the request goes to the host as it is.
      await ownCache.store(file).catch(() => {});
      event.waitUntil(storeParts(parts));
    }
    return (await stored()) ?? download(request, build);
  },
);

/**
 * Stores what is missing of the parts and of the first visit, and resolves to whether all of it is stored. If the host has a newer
 * build, that one's worker stores it.
 */
async function storeParts(parts: Part[]): Promise<boolean> {
  if (await ownCache.hasStored(parts)) return true;
  if (((await hostedBuild()) ?? BUILD.id) !== BUILD.id) return false;
  return ownCache.storeParts(parts).then(
    () => true,
    () => false,
  );
}

/** The parts that these absolute URLs belong to. */
function partsOf(urls: string[]): Part[] {
  const paths = urls.filter((url) => url.startsWith(scope)).map((url) => url.slice(scope.length).replace(/[?#].*/, ''));
  return ALL_PARTS.filter((part) => paths.some((path) => partOf(path) === part));
}

/** Fetches a file that the build's cache lacks, unless the host has replaced it by another build's file of the same name. */
async function download(request: Request, build: string): Promise<Response> {
  const isPage = request.mode === 'navigate';
  const mayDiffer = !isPage && !request.url.startsWith(ASSETS) && build !== UNKNOWN_BUILD;
  if (mayDiffer && ![null, UNKNOWN_BUILD, build].includes(await hostedBuild()))
    return new Response(null, { status: 409, statusText: 'The site has been updated. Reload the page.' });
  // The HTTP cache may hold an earlier file of the same name.
  return fetch(request, { cache: 'no-cache' }).catch((error) => {
    if (!isPage || build !== BUILD.id) throw error;
    return new Response(NOT_STORED_PAGE, { status: 503, headers: { 'Content-Type': 'text/html' } });
  });
}

/** The URL of the site's file that a request means, or `null` if it is for something else on this host. */
function fileAt({ origin, pathname }: URL): string | null {
  const url = origin + pathname;
  // Chunks of other builds are not in this build's list, nor is a debug engine that `npm start` has added later.
  if (url.startsWith(ASSETS) || url === `${scope}raft_debug_bg.wasm`) return url;
  // Some hosts redirect `tabs.html` to `tabs`.
  const candidates = url.endsWith('/') ? [`${url}index.html`] : [url, `${url}.html`];
  return candidates.find((candidate) => ownCache.has(candidate)) ?? null;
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

/** The build that the host serves now, or `null` if the host cannot be reached or is busy. */
async function hostedBuild(): Promise<string | null> {
  let id: string;
  try {
    const signal = AbortSignal.timeout(HOST_TIMEOUT_MS);
    const response = await fetch(`${scope}build-id.txt`, { cache: 'no-store', redirect: 'manual', signal });
    // A login page must be shown, but it does not mean that the site is gone.
    if (response.type === 'opaqueredirect' || [401, 403].includes(response.status)) return UNKNOWN_BUILD;
    if (!response.ok && ![404, 410].includes(response.status)) return null;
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
