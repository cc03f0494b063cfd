// Recognises the feeds that `bake` mentions in its report.

import { legacyHookDecode } from '@exodus/bytes/encoding.js';

const FEED = /<(rss|feed|rdf:RDF)[\s>]|jsonfeed\.org\\?\/version/;
/** The HTML in a feed may be escaped, as XML or as JSON. */
const BLOCK =
  /\b(language|lang|highlight)-raft(?![\w-])|\b(class|lang|language)=(\\?["']|&#?\w+;)?([\w-]+ )*raft(?![\w-])/;

/** Whether a file is an RSS, Atom or JSON feed that has a raft block. */
export function isFeedWithBlock(bytes: Uint8Array): boolean {
  return FEED.test(legacyHookDecode(bytes.subarray(0, 2_000))) && BLOCK.test(legacyHookDecode(bytes));
}
