// Warns of the links that go with a block. A figure has the text of its block, and none of its markup.

import { textContent } from 'domutils';
import { isLabel } from '../content.js';
import type { Note } from '../site.js';
import type { Found } from './find.js';
import { all, locationOf } from './html.js';

export function lostLinks({ node, block }: Found): Note[] {
  if (!block) return [];
  // The parser repeats a link that is never closed, in each element after it.
  const seen = new Set<number>();
  return all(node, 'a[href]').flatMap((link) => {
    const { startOffset = -1, startLine } = locationOf(link) ?? {};
    if (startOffset < (locationOf(node)?.startOffset ?? 0) || seen.has(startOffset)) return [];
    seen.add(startOffset);
    const href = link.attribs.href?.trim() ?? '';
    const text = textContent(link).trim().replace(/\s+/g, ' ');
    // A copy button runs a script, and a line number links to its line.
    if (/^javascript:/i.test(href) || (isLabel(text) && /^$|#/.test(href))) return [];
    const named = `${text ? `"${text.slice(0, 60)}" ` : ''}to ${href}`;
    const message = `the link ${named} is dropped, because a figure has no links; move it out of the block`;
    return [{ kind: 'warning', line: startLine, message }];
  });
}
