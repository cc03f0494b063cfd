/** Finds the page that opens an element's links: the Sandbox of some copy of the site. `null` if there is none. */
export async function findHome(attribute: string | null): Promise<URL | null> {
  const named = attribute ?? document.querySelector<HTMLMetaElement>('meta[name="raft-playground-home"]')?.content;
  return named === undefined ? fetchHomeBesideScript() : parseHttpUrl(named, document.baseURI);
}

const SCRIPT = /\/raft-playground\.js($|\?)/;
let fetchedHome: Promise<URL | null> | undefined;

/**
 * Reads the site's URL from `home.json` beside the element's script. An element that is bundled into other code has no
 * such script, and so no home.
 */
function fetchHomeBesideScript(): Promise<URL | null> {
  const script = [...document.scripts].find(({ src }) => SCRIPT.test(src));
  if (!script) return Promise.resolve(null);
  // Prefer the URL that was really fetched: once a router has changed the page's URL, a relative `src` resolves
  // wrongly.
  const src = performance.getEntriesByType('resource').find(({ name }) => SCRIPT.test(name))?.name ?? script.src;
  fetchedHome ??= fetch(new URL('home.json', src))
    .then((response) => response.json())
    .then(({ home }) => (typeof home === 'string' ? parseHttpUrl(home, src) : null))
    .catch(() => null);
  return fetchedHome;
}

/** Parses a URL, and accepts only HTTP and HTTPS, so that no link points to `javascript:` or `file:`. */
function parseHttpUrl(text: string, base: string): URL | null {
  const url = text.trim() !== '' && URL.canParse(text, base) ? new URL(text, base) : null;
  return url && /^https?:$/.test(url.protocol) ? url : null;
}
