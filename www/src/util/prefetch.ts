// Requests a file before the code that reads it has arrived.

type Responses = Map<string, Promise<Response>>;

/** The site's public/first-paint.js starts a request before any module has loaded. */
const started: Responses =
  (globalThis as { raftPlaygroundPrefetched?: Responses }).raftPlaygroundPrefetched ?? new Map();

export function prefetch(url: URL): void {
  if (started.has(url.href)) return;
  const response = fetch(url);
  started.set(url.href, response);
  // Whoever takes the response reports its failure.
  response.catch(() => {});
}

/** Like `fetch`. The first call for a prefetched file gets that response. */
export function takeOrFetch(url: URL, init?: RequestInit): Promise<Response> {
  const response = started.get(url.href);
  started.delete(url.href);
  return response ?? fetch(url, init);
}

/** A copy of the response that the next `takeOrFetch` for this file will get. */
export async function peekResponse(url: URL): Promise<Response> {
  prefetch(url);
  return ((await started.get(url.href)) as Response).clone();
}
