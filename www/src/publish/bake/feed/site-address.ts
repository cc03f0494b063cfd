// Works out from a feed where its site is served, which may be under any path, and which page each post is.

import { posix } from 'node:path';
import type { PageBlock } from '../page/page-blocks.js';
import { Addresses, type Site } from '../site.js';
import type { Feed, Post } from './content.js';

const HOME = 'index.html';

/** `pages` has the blocks of each page that may have a figure, by its path. */
export type FeedSite = Site & { pages: ReadonlyMap<string, PageBlock[]> };

/** `path` is that of the feed's file. `folder` is the absolute address of the folder of the figures, if the feed gives one. */
export function addressesOf(feed: Feed, path: string, site: FeedSite) {
  const [home] = webAddresses([feed.home], feed.self);
  const [self] = webAddresses([feed.self], home?.href);
  const linksOf = ({ links }: Post) => webAddresses(links, (self ?? home)?.href).map((link) => locate(link, site));
  const ofFeed = [self && locate(self, site)].find((found) => found?.file === path)?.root;
  const host = (ofFeed ? self : (home ?? self))?.host;
  // Templates often write a feed's own address without the site's path, so a link to a page is the best evidence.
  const ofPost = feed.posts
    .flatMap(linksOf)
    .find(({ url, file }) => url.host === (host ?? url.host) && file !== HOME && site.pages.has(file))?.root;
  const root = ofPost ?? ofFeed ?? (home && locate(home, site).root);
  return {
    folder: root && `${new URL(new Addresses(site, HOME).of(''), root).href}/`,
    /** In a link blog, a post's link leads to another site, and only its id to its own page. */
    postOf(post: Post): { link: string; blocks: PageBlock[]; hasPage: boolean } {
      const links = linksOf(post);
      const own = links.find((link) => link.root === root && site.pages.has(link.file));
      const link = (own ?? links[0])?.url.href ?? root ?? '';
      return { link, blocks: (own && site.pages.get(own.file)) ?? [], hasPage: own !== undefined && own.file !== HOME };
    },
  };
}

const webAddresses = (addresses: (string | undefined)[], base: string | undefined): URL[] =>
  addresses
    .flatMap((address) => (address && (URL.parse(address) ?? URL.parse(address, base))) || [])
    .filter(({ protocol }) => /^https?:$/.test(protocol));

/** Splits an address into the site's root and the longest end that names a file. Without such an end, it is all the root. */
function locate(url: URL, site: Site): { url: URL; root: string; file: string } {
  const pathname = url.pathname.replace(/\/+/g, '/');
  const tails = new Addresses(site, HOME).pathsOf(pathname).filter(Boolean);
  const files = tails.map((tail) =>
    [tail, posix.join(tail, HOME), tail.replace(/\/?$/, '.html')].find((file) => site.read(file)),
  );
  const depth = [...files, HOME].findIndex(Boolean);
  return { url, root: `${url.origin}${pathname.split('/', depth + 1).join('/')}/`, file: files[depth] ?? HOME };
}
