// Warns of code that was copied from an Embed page on the author's own computer.

import type { Note } from '../site.js';
import { all, locationOf, parseHtml } from './html.js';
import { exceededPageLimit } from './page-limits.js';
import { readPage } from './page-source.js';

/** The match leaves out the options of `embed.html`, which can be long. */
const OUR_LOCAL_FILE =
  /https?:\/\/(localhost|127\.0\.0\.1|\[::1\])(:\d+)?\/([^\s"'<>?#]*\/)?(embed\.html(?=[?#])|embed-resize\.js|raft-playground\.(js|css))/;

export function localAddresses(page: Uint8Array): Note[] {
  const source = readPage(page);
  if (!OUR_LOCAL_FILE.test(source.text) || exceededPageLimit(source)) return [];
  return all(parseHtml(source.text), '[src],[href]').flatMap((tag) => {
    const found = OUR_LOCAL_FILE.exec(tag.attribs.src ?? tag.attribs.href ?? '');
    if (found?.index !== 0) return [];
    const message = `readers cannot load ${found[0]}, which is on your computer; write a raft block, or use "Download as one HTML file" on the Embed page`;
    return [{ kind: 'warning', line: locationOf(tag)?.startLine, message }];
  });
}
