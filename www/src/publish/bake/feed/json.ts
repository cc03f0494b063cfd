// Reads a JSON Feed.

import { findNodeAtLocation, type Node, type ParseError, parseTree, printParseErrorCode } from 'jsonc-parser';
import { type Feed, type Post, SPELLINGS } from './content.js';

/** It throws if the text is not JSON. */
export function readJsonFeed(text: string): Feed {
  const errors: ParseError[] = [];
  // A space keeps the offsets.
  const root = parseTree(text.replace(/^\ufeff/, ' '), errors, { disallowComments: true }) as Node;
  if (errors[0]) {
    const line = text.slice(0, errors[0].offset).split('\n').length;
    throw new Error(`it is not valid JSON: ${printParseErrorCode(errors[0].error)} (line ${line})`);
  }
  return {
    self: stringIn(root, 'feed_url')?.value,
    language: stringIn(root, 'language')?.value,
    posts: findNodeAtLocation(root, ['items'])?.children?.map(postOf) ?? [],
  };
}

function stringIn(object: Node, key: string): Node | undefined {
  const node = findNodeAtLocation(object, [key]);
  return node?.type === 'string' ? node : undefined;
}

function postOf(item: Node): Post {
  const contents = [stringIn(item, 'content_html') ?? []].flat().map(({ value, offset, length }) => ({
    html: value,
    pieces: [{ start: offset, end: offset + length, spelling: SPELLINGS.json }],
  }));
  return { link: stringIn(item, 'url')?.value, contents };
}
