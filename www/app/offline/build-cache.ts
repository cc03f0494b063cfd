// The files of one build, and the cache that stores them.

import { type Part, partOf } from './parts.js';

export interface BuildFile {
  /** Relative to the site's root. */
  url: string;
  /** A hash of the content. */
  revision: string;
  integrity?: string;
}

/** More downloads at a time would slow the page down, and can run into a host's rate limit. */
const PARALLEL_DOWNLOADS = 2;

export class BuildCache {
  readonly #name: string;
  readonly #scope: string;
  /** By absolute URL. */
  readonly #files: Map<string, BuildFile>;
  /** A file that is asked for twice is downloaded once. */
  readonly #pending = new Map<BuildFile, Promise<void>>();

  constructor(name: string, scope: string, files: BuildFile[]) {
    this.#name = name;
    this.#scope = scope;
    this.#files = new Map(files.map((file) => [scope + file.url, file]));
  }

  has(url: string): boolean {
    return this.#files.has(url);
  }

  /** Stores the files of the first visit and those of `parts`. If it rejects, what has been stored stays for the next attempt. */
  async storeParts(parts: Part[]): Promise<void> {
    const queue = [...this.#files].filter(([, { url }]) => [undefined, ...parts].includes(partOf(url))).values();
    const work = async () => {
      for (const [url] of queue) await this.store(url);
    };
    await Promise.all(Array.from({ length: PARALLEL_DOWNLOADS }, work));
  }

  /** Stores one file. It rejects if the host does not serve this build's version of it. */
  async store(url: string): Promise<void> {
    const file = this.#files.get(url);
    if (!file) throw new Error(`${url} is not a file of this build`);
    const pending = this.#pending.get(file) ?? this.#store(url, file).finally(() => this.#pending.delete(file));
    this.#pending.set(file, pending);
    await pending;
  }

  async #store(url: string, { revision, integrity = '' }: BuildFile): Promise<void> {
    // The key contains the hash of the content, so a file that has not changed is copied from an earlier build.
    // Released builds have used this name for the parameter.
    const key = `${url}?__WB_REVISION__=${revision}`;
    const cache = await caches.open(this.#name);
    if (await cache.match(key)) return;
    const response = (await caches.match(key)) ?? (await download(url, integrity));
    if (!response.ok) throw new Error(`${url}: ${response.status}`);
    if (url.endsWith('.html') && !this.#namesOwnChunks(await response.clone().text()))
      throw new Error(`${url} belongs to another build`);
    // A browser refuses a redirected response for a navigation.
    await cache.put(key, response.redirected ? new Response(response.body, response) : response);
  }

  /** Pages have no integrity check, because some hosts rewrite HTML. A page of another build names other chunks. */
  #namesOwnChunks(html: string): boolean {
    const chunks = html.matchAll(/<(?:script|link)[^>]*"[./]*(assets\/[^"]+)"/g);
    return [...chunks].every(([, path]) => this.has(this.#scope + path));
  }
}

/** The browser's cache has what the page has loaded. Only a file with `integrity` may come from there, since a stale one then fails. */
function download(url: string, integrity: string): Promise<Response> {
  const fromHost = () => fetch(url, { cache: 'reload', integrity });
  return integrity ? fetch(url, { cache: 'force-cache', integrity }).catch(fromHost) : fromHost();
}
