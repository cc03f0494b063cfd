// What the links and mentions of a page ask of its figures. `element/prose.ts` carries that out.

import type { Document, Element } from 'domhandler';
import { all, lineage } from './html.js';

/** Returns the moments and the highlights that a figure may be asked for. A link to the nearest figure counts for all. */
export function proseOf(document: Document): (figure: Element, id: string | undefined) => string[] {
  const references = all(document, 'a[href*="#"],[data-raft-moment],[data-raft-highlight]').map(({ attribs }) => {
    const [, hash = ''] = /^[^:#]*#(.*)/.exec(attribs.href ?? '') ?? [];
    const [name, ...rest] = (new URLSearchParams(`=${hash}`).get('') ?? '').split(':');
    const asked = [rest.join(':'), attribs['data-raft-moment'], attribs['data-raft-highlight']].join(' ');
    return { id: attribs['data-raft-figure'] || name || 'raft', words: asked.match(/[^\s,]+/g) ?? [] };
  });
  return (figure, id) => {
    const ids = ['raft', id, ...lineage(figure).map(({ attribs }) => attribs.id)];
    return references.flatMap((reference) => (ids.includes(reference.id) ? reference.words : []));
  };
}
