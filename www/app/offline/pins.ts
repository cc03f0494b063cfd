// Which build each page or worker runs. The browser stops an idle service worker, so this is kept in a cache.

/** Pins that are kept whether or not their client is listed: it may still be loading, or be in the back/forward cache. */
const RECENT = 32;

export class Pins {
  readonly #cacheName: string;
  /** Concurrent first requests of a client must get the same answer. */
  readonly #known = new Map<string, Promise<string>>();

  constructor(cacheName: string) {
    this.#cacheName = cacheName;
  }

  /** The client's build. A client that has none is pinned to the result of `choose`. */
  buildOf(clientId: string, choose: () => Promise<string>): Promise<string> {
    if (!clientId) return choose();
    const build = this.#known.get(clientId) ?? this.#load(clientId, choose);
    this.#known.set(clientId, build);
    return build;
  }

  /** Drops the pins of clients that are gone. */
  async prune(clientIds: string[]): Promise<void> {
    const cache = await caches.open(this.#cacheName);
    const live = new Set(clientIds.map(keyOf));
    for (const key of (await cache.keys()).slice(0, -RECENT)) if (!live.has(key.url)) await cache.delete(key);
  }

  async #load(clientId: string, choose: () => Promise<string>): Promise<string> {
    const cache = await caches.open(this.#cacheName);
    const stored = await cache.match(keyOf(clientId));
    if (stored) return stored.text();
    const build = await choose();
    // With a full disk, the pin lasts as long as this worker runs.
    await cache.put(keyOf(clientId), new Response(build)).catch(() => {});
    return build;
  }
}

const keyOf = (clientId: string): string => new URL(`pins/${clientId}`, location.href).href;
