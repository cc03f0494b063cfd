// The check of the links in Markdown files, as a code host follows them.

import { existsSync } from 'node:fs';
import { posix } from 'node:path';
import { at } from '../build/paths.mjs';
import { htmlOf, linksOf } from './source.mjs';

/**
 * Throws unless each relative link and picture names a file that exists, and a heading in it.
 *
 * @param {Map<string, string>} pages The HTML of each Markdown file to check. Other targets are read from the repository.
 */
export function checkLinks(pages) {
  const parsed = new Map([...pages].map(([source, html]) => [source, linksOf(html)]));
  const problems = [...parsed].flatMap(([source, { links }]) =>
    links.flatMap(({ path, hash }) => {
      const target = path ? posix.join(posix.dirname(source), path) : source;
      if (!parsed.has(target) && !existsSync(at(target))) return `${source} links to ${target}, which does not exist`;
      if (!hash || !target.endsWith('.md')) return [];
      const { ids } = parsed.get(target) ?? linksOf(htmlOf(target));
      return ids.has(hash) ? [] : `${source} links to ${target}#${hash}, which is no heading`;
    }),
  );
  if (problems.length > 0) throw new Error([...new Set(problems)].join('\n'));
}
