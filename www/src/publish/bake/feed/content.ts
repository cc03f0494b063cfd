// The types of a parsed feed, and the mapping of edits from a post's HTML to the feed's text. The HTML is edited in place, so the rest
// of the feed keeps its spelling.

import { escapeMarkup } from '../../../util/escape.js';
import type { Edit } from '../page/page-source.js';

/** What the readers of XML and of JSON find in a feed. Addresses are as written, and may be relative. */
export interface Feed {
  /** The feed's own address, and that of its site. */
  self: string | undefined;
  home: string | undefined;
  posts: Post[];
}

/** The deepest nesting that is read, because both readers recurse. A feed needs five levels, or some more with XHTML. */
export const MAX_DEPTH = 500;
export const TOO_DEEP = `it nests more than ${MAX_DEPTH} levels, the nesting limit`;

export interface Post {
  /** Its link, and its id, which is often an address too. */
  links: (string | undefined)[];
  /** Its summary and its whole text. */
  contents: Content[];
}

export interface Content {
  html: string;
  /** The ranges of the feed's text that spell it, in order. */
  pieces: { start: number; end: number; spelling: Spelling }[];
}

/** A way to write HTML in a feed. */
export interface Spelling {
  /** Its first group matches a `<` or a `>` of the HTML. */
  bracket: RegExp;
  write(html: string): string;
  /** What stands around a piece. */
  open?: string;
  close?: string;
}

export const SPELLINGS = {
  escaped: { bracket: /(>|&[lg]t;|&#0*6[02];|&#x0*3[ce];)/gi, write: (html) => escapeMarkup(html) },
  cdata: { bracket: /([<>])/g, write: (html) => html, open: '<![CDATA[', close: ']]>' },
  xhtml: { bracket: /([<>])/g, write: (html) => html },
  json: { bracket: /([<>]|\\u003[ce])|\\./gi, write: (html) => JSON.stringify(html).slice(1, -1) },
} satisfies Record<string, Spelling>;

/** Returns a function that turns an edit of the HTML into one of the feed's text. The n-th bracket of one is the n-th of the other. */
export function editorOf(text: string, { html, pieces }: Content): (edit: Edit) => Edit {
  const spelt = pieces.flatMap(({ start, end, spelling }) =>
    [...text.slice(start, end).matchAll(spelling.bracket)].flatMap(({ 1: bracket, index }) =>
      bracket ? { start: start + index, end: start + index + bracket.length, spelling } : [],
    ),
  );
  const brackets = new Map([...html.matchAll(/[<>]/g)].map(({ index }, i) => [index, spelt[i]]));
  function placeOf(offset: number): { at: number; spelling: Spelling } {
    const [before, after] = [brackets.get(offset - 1), brackets.get(offset)];
    if (before) return { at: before.end, spelling: before.spelling };
    if (after) return { at: after.start, spelling: after.spelling };
    throw new Error('a tag is cut off');
  }
  return (edit) => {
    const [from, to] = [placeOf(edit.start), placeOf(edit.end)];
    const joint = from.spelling === to.spelling ? '' : `${from.spelling.close ?? ''}${to.spelling.open ?? ''}`;
    return { start: from.at, end: to.at, html: from.spelling.write(edit.html) + joint };
  };
}
