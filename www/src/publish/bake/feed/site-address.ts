// Works out from a feed where its site is served. That may be under any path.

import { posix } from 'node:path';
import { Addresses, type Site } from '../site.js';

const HOME = 'index.html';

/**
 * The address of the site's root, with a slash at its end. `self` is the address of the feed whose file is at `path`, and `link`
 * that of a post.
 */
export function rootOf(site: Site, path: string, self: URL | undefined, link: URL | undefined): URL | undefined {
  // Any address would be taken for that of the home page.
  const isPage = (tail: string) =>
    [tail, posix.join(tail, HOME), `${tail}.html`].some((file) => file !== HOME && site.read(file));
  const ofFeed = self && rootIn(site, self, (tail) => tail === path);
  const ofPost = link && rootIn(site, link, isPage);
  // Templates often write a feed's own address without the site's path. But a post may link to another site.
  return ofFeed && ofFeed.origin !== ofPost?.origin ? ofFeed : (ofPost ?? ofFeed);
}

/** The address of a file in the folder for figures. */
export const addressOf = (site: Site, root: URL, name: string): string =>
  new URL(new Addresses(site, HOME).of(name), root).href;

/** What is left of an address without the longest end of its path that passes the test. */
function rootIn(site: Site, address: URL, isInSite: (tail: string) => boolean): URL | undefined {
  const depth = new Addresses(site, HOME).pathsOf(address.pathname).findIndex(isInSite);
  return depth < 0 ? undefined : new URL(`${address.pathname.split('/', depth + 1).join('/')}/`, address);
}
