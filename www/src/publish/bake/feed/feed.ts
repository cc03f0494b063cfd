// Replaces the blocks in a feed with images of the pages' figures, since feed readers run no scripts and remove inline SVG.

import { isUtf8 } from 'node:buffer';
import { legacyHookDecode } from '@exodus/bytes/encoding.js';
import type { Document, Element } from 'domhandler';
import { boxOf, findFigures, isMarked, isOptedOut, TAG } from '../page/find.js';
import { escaped, locationOf, parseHtml } from '../page/html.js';
import { editsOf } from '../page/page.js';
import { blocksOf, keyOf } from '../page/page-blocks.js';
import { exceededPageLimit, MAX_PAGE_BYTES, TOO_LARGE } from '../page/page-limits.js';
import { type Edit, spliceText } from '../page/page-source.js';
import { editsOfCode, editsOfElement, shownTextOfBlock } from './branches.js';
import { editorOf, type Feed } from './content.js';
import { IMAGE_NAME, type Image, type ImageCache, imageOf } from './image.js';
import { isJsonFeed, readJsonFeed } from './json.js';
import { addressesOf, type FeedSite } from './site-address.js';
import { isXmlFeed, NOT_UTF8, readXmlFeed } from './xml.js';

/** The start tag of a code block or of the element, also if it is escaped as XML or as JSON. */
const BLOCK = /(<|;|\\u003c)((marp-)?pre|raft-playground)\b/i;
const NO_ADDRESS =
  'the blocks of this feed stay code, because it gives no absolute address of the site, which an image needs; set that address in your generator';
const BRANCHES_REMAIN = 'Any hidden branches of its links and recordings remain in the feed';
const NO_FIGURE = 'no page has a figure with its text; if a summary cuts it off, give its post a description';

export interface BakedFeed {
  bytes: Uint8Array;
  /** One for each block that was replaced. */
  images: Image[];
  /** How many elements, and blocks that stay code, have lost branches. */
  trimmed: number;
  /** The images that an earlier run has put into the feed, by their names in the folder of the figures. */
  earlier: string[];
  warnings: string[];
}

/** Whether a file that begins with these bytes is an RSS, Atom or JSON feed. */
export const isFeed = (bytes: Uint8Array): boolean => [isXmlFeed, isJsonFeed].some((is) => is(legacyHookDecode(bytes)));

/**
 * Replaces a feed's blocks with images. After an error, it returns the feed unchanged with a warning. `path` is relative to the site's
 * root.
 */
export async function bakeFeed(path: string, bytes: Uint8Array, site: FeedSite, cache: ImageCache): Promise<BakedFeed> {
  const unchanged = { bytes, images: [], trimmed: 0, earlier: [], warnings: [] };
  try {
    if (bytes.length > MAX_PAGE_BYTES) throw new Error(`it has ${TOO_LARGE}; publish fewer posts in it`);
    if (![BLOCK, IMAGE_NAME].some((mark) => legacyHookDecode(bytes).search(mark) >= 0)) return unchanged;
    if (!isUtf8(bytes)) throw new Error(NOT_UTF8);
    // This way of decoding keeps the byte order mark.
    const text = Buffer.from(bytes).toString();
    const read = isXmlFeed(text) ? readXmlFeed : readJsonFeed;
    const { edits, ...result } = await replaceBlocks(read(text), text, path, site, cache);
    const baked = spliceText({ bytes, text, encoding: 'utf-8' }, edits);
    // Checks that the result still parses: in XHTML, the tags around a block may not be those that an HTML parser sees.
    if (edits.length > 0) read(baked);
    return { bytes: Buffer.from(baked), ...result };
  } catch (error) {
    return { ...unchanged, warnings: [leftAsItWas('this feed', error)] };
  }
}

const leftAsItWas = (subject: string, error: unknown): string =>
  `${subject} is left as it was, because ${Object(error).message}. ${BRANCHES_REMAIN}`;

/** A post or a block that cannot be baked gets a warning, and the rest of the feed still loses its hidden branches. */
async function replaceBlocks(feed: Feed, text: string, path: string, site: FeedSite, cache: ImageCache) {
  const [edits, images, earlier, warnings]: [Edit[], Image[], string[], string[]] = [[], [], [], []];
  let trimmed = 0;
  const { folder, postOf } = addressesOf(feed, path, site);
  const ofSite = Map.groupBy([...site.pages.values()].flat(), ({ key }) => key);
  for (const [i, post] of feed.posts.entries())
    for (const content of post.contents) {
      for (const { 0: name, index } of content.html.matchAll(IMAGE_NAME))
        if (folder && content.html.endsWith(folder, index)) earlier.push(name);
      if (!BLOCK.test(content.html)) continue;
      const { link, blocks } = postOf(post);
      // A post may show one text both as code and as a figure, so equal texts pair up with those of its page in their order.
      const ofPage = Map.groupBy(blocks, ({ key }) => key);
      const item = link ? `item ${i + 1} (${link})` : `item ${i + 1}`;
      let inFeed: ((edit: Edit) => Edit) | undefined;
      const apply = (inHtml: Edit[]) => {
        inFeed ??= editorOf(text, content);
        edits.push(...inHtml.map(inFeed));
      };
      const trim = (inHtml: Edit[]) => {
        if (inHtml.length === 0) return;
        apply(inHtml);
        trimmed++;
      };
      let document: Document;
      try {
        document = parsePost(content.html);
      } catch (error) {
        warnings.push(leftAsItWas(item, error));
        continue;
      }
      for (const found of findFigures(document).filter(({ block }) => !block)) {
        try {
          trim(await editsOfElement(found, content.html));
        } catch (error) {
          warnings.push(`a <${TAG}> of ${item} stays as it is: ${Object(error).message}`);
        }
      }
      for (const { node, key: written } of blocksOf(document)) {
        // A page that an earlier run has baked has only the played branch of the text.
        const shown = node.name === TAG ? undefined : await shownTextOfBlock(node);
        const key = shown && !ofSite.has(written) ? keyOf(shown) : written;
        const block = ofPage.get(key)?.shift() ?? ofSite.get(key)?.find(({ figure }) => figure);
        const isFigure = block ? block.figure !== undefined : isMarked(node) && !ofSite.has(key);
        if (node.name === TAG || isOptedOut(node)) continue;
        if (!isFigure) {
          // An earlier run has made it an element that plays on the engine.
          if (shown && key !== written && ofSite.has(key)) trim(editsOfCode(node, shown));
          continue;
        }
        if (!folder) {
          if (!warnings.includes(NO_ADDRESS)) warnings.push(NO_ADDRESS);
          if (shown) trim(editsOfCode(node, shown));
          continue;
        }
        try {
          if (!block?.figure) throw new Error(NO_FIGURE);
          const { place, removals } = editsIn(node);
          const image = await imageOf(block.figure, cache);
          const html = linkedImage(folder + image.name, image.alternative, link);
          apply([...removals, { start: place, end: place, html }]);
          images.push(image);
        } catch (error) {
          warnings.push(`a block of ${item} stays code: ${Object(error).message}`);
          if (shown) trim(editsOfCode(node, shown));
        }
      }
    }
  return { edits, images, trimmed, earlier, warnings };
}

function parsePost(html: string): Document {
  const limit = exceededPageLimit({ bytes: Buffer.from(html), text: html, encoding: 'utf-8' });
  if (limit) throw new Error(`it has ${limit}`);
  return parseHtml(html, { subject: 'it' });
}

function editsIn(pre: Element) {
  const { node, block } = boxOf(pre);
  if (![node, block.anchor].every((one) => locationOf(one)?.endTag))
    throw new Error('it is cut off; give its post a description');
  return editsOf(node, block);
}

/** An image that links to its post, as HTML that is also well-formed XHTML. */
const linkedImage = (source: string, alternative: string, link: string): string =>
  `<p><a href="${escaped(link)}"><img src="${escaped(source)}" alt="${escaped(alternative)}"/></a></p>`;
