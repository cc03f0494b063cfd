// Reads the `meta` tags of an HTML text. The site's Trusted Types policy forbids `DOMParser`.

import { defaultTreeAdapter, parse } from 'parse5';

/** The content of the first tag of each name. A tag that the text's end cuts off is left out. */
export function metaTagsIn(html: string): Map<string, string> {
  const tags = new Map<string, string>();
  const createElement: typeof defaultTreeAdapter.createElement = (tag, namespace, attributes) => {
    const read = (wanted: string) => attributes.find(({ name }) => name === wanted)?.value ?? '';
    if (tag === 'meta' && !tags.has(read('name'))) tags.set(read('name'), read('content'));
    return defaultTreeAdapter.createElement(tag, namespace, attributes);
  };
  parse(html, { treeAdapter: { ...defaultTreeAdapter, createElement } });
  return tags;
}
