// Reads a JSON Feed.

import { findNodeAtLocation, type Node, type ParseError, parseTree, printParseErrorCode } from 'jsonc-parser';
import { nestsDeeperThan } from '../../../util/json.js';
import { type Feed, MAX_DEPTH, type Post, SPELLINGS, TOO_DEEP } from './content.js';

/**
 * Recognises a feed by `version` or by `feed_url`. With sorted keys, `version` follows the items, and may lie beyond what is read of a
 * large file.
 */
export const isJsonFeed = (text: string): boolean =>
  /^\s*\{/.test(text) && /"version"\s*:\s*"https?:(\\?\/){2}jsonfeed\.org|"feed_url"\s*:/.test(text);

/** It throws if the text is not JSON. */
export function readJsonFeed(text: string): Feed {
  if (nestsDeeperThan(MAX_DEPTH, text)) throw new Error(TOO_DEEP);
  const errors: ParseError[] = [];
  // A byte order mark is replaced with a space, which keeps the offsets.
  const root = parseTree(text.replace(/^\ufeff/, ' '), errors, { disallowComments: true }) as Node;
  if (errors[0]) {
    const line = text.slice(0, errors[0].offset).split('\n').length;
    throw new Error(`it is not valid JSON: ${printParseErrorCode(errors[0].error)} (line ${line})`);
  }
  return {
    self: stringIn(root, 'feed_url')?.value,
    home: stringIn(root, 'home_page_url')?.value,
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
  return { links: ['url', 'id'].map((key) => stringIn(item, key)?.value), contents };
}
