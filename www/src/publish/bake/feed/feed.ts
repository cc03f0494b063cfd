// Replaces the blocks in a feed with images of the pages' figures, since feed readers run no scripts and remove inline SVG.

import { isUtf8 } from 'node:buffer';
import { legacyHookDecode } from '@exodus/bytes/encoding.js';
import type { Document, Element } from 'domhandler';
import { STILL_ATTRIBUTE } from '../../../scenario/presentation/attribute-values.js';
import { boxOf, isMarked, isOptedOut, TAG } from '../page/find.js';
import { escaped, locationOf, parseHtml } from '../page/html.js';
import { editsOf } from '../page/page.js';
import { blocksOf } from '../page/page-blocks.js';
import { exceededPageLimit, MAX_PAGE_BYTES, TOO_LARGE } from '../page/page-limits.js';
import { type Edit, spliceText } from '../page/page-source.js';
import { branchErrors } from './branches.js';
import { editorOf, type Feed } from './content.js';
import { IMAGE_NAME, type Image, type ImageCache, imageOf } from './image.js';
import { isJsonFeed, readJsonFeed } from './json.js';
import { addressesOf, type FeedSite } from './site-address.js';
import { isXmlFeed, NOT_UTF8, readXmlFeed } from './xml.js';

/** The start tag of a code block or of the element, also if it is escaped as XML or as JSON, or the mark of a still. */
const BLOCK = /(<|;|\\u003c)((marp-)?pre|raft-playground)\b|\sdata-still\b/i;
const NO_ADDRESS =
  'the blocks of this feed stay code, because it gives no absolute address of the site, which an image needs; set that address in your generator';
const NO_FIGURE = 'no page has a figure with its text; if a summary cuts it off, give its post a description';

export interface BakedFeed {
  bytes: Uint8Array;
  /** One for each block that was replaced. */
  images: Image[];
  /** The images that an earlier run has put into the feed, by their names in the folder of the figures. */
  earlier: string[];
  warnings: string[];
  /** While there is one, the site must not be published. */
  errors: string[];
}

/** Whether a file that begins with these bytes is an RSS, Atom or JSON feed. */
export const isFeed = (bytes: Uint8Array): boolean => [isXmlFeed, isJsonFeed].some((is) => is(legacyHookDecode(bytes)));

/**
 * Replaces a feed's blocks with images. After an error, it returns the feed unchanged with a warning. `path` is relative to the site's
 * root.
 */
export async function bakeFeed(path: string, bytes: Uint8Array, site: FeedSite, cache: ImageCache): Promise<BakedFeed> {
  const unchanged = { bytes, images: [], earlier: [], warnings: [], errors: [] };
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
  `${subject} is left as it was, because ${Object(error).message}`;

/**
 * A post or a block that cannot be baked gets a warning, and the rest of the feed is still baked.
 *
 * Each image is drawn from the figure in the page, because generators damage the feed's copy of a block: Hexo removes its line
 * breaks, and Astro's recipe for feeds removes its language.
 */
async function replaceBlocks(feed: Feed, text: string, path: string, site: FeedSite, cache: ImageCache) {
  const [edits, images, earlier, warnings]: [Edit[], Image[], string[], string[]] = [[], [], [], []];
  const errors = new Set<string>();
  const { folder, postOf } = addressesOf(feed, path, site);
  const ofSite = Map.groupBy([...site.pages.values()].flat(), ({ key }) => key);
  for (const [i, post] of feed.posts.entries())
    for (const content of post.contents) {
      for (const { 0: name, index } of content.html.matchAll(IMAGE_NAME))
        if (folder && content.html.endsWith(folder, index)) earlier.push(name);
      if (!BLOCK.test(content.html)) continue;
      const { link, blocks, hasPage } = postOf(post);
      // A post may show one text both as code and as a figure, so equal texts pair up with those of its page in their order.
      const ofPage = Map.groupBy(blocks, ({ key }) => key);
      const item = link ? `item ${i + 1} (${link})` : `item ${i + 1}`;
      let inFeed: ((edit: Edit) => Edit) | undefined;
      let document: Document;
      try {
        document = parsePost(content.html);
      } catch (error) {
        warnings.push(leftAsItWas(item, error));
        continue;
      }
      if (!hasPage)
        for (const error of await branchErrors(document, (key) => ofSite.has(key))) errors.add(`${item}: ${error}`);
      for (const { node, key } of blocksOf(document)) {
        const block = ofPage.get(key)?.shift() ?? ofSite.get(key)?.find(({ figure }) => figure);
        const isFigure = block ? block.figure !== undefined : isMarked(node) && !ofSite.has(key);
        const isPlaying = node.name === TAG && !(STILL_ATTRIBUTE in node.attribs);
        if (!isFigure || isPlaying || isOptedOut(node)) continue;
        if (!folder) {
          if (!warnings.includes(NO_ADDRESS)) warnings.push(NO_ADDRESS);
          continue;
        }
        try {
          if (!block?.figure) throw new Error(NO_FIGURE);
          const { place, removals } = editsIn(node);
          const image = await imageOf(block.figure, cache);
          const html = linkedImage(folder + image.name, image.alternative, link);
          inFeed ??= editorOf(text, content);
          edits.push(...[...removals, { start: place, end: place, html }].map(inFeed));
          images.push(image);
        } catch (error) {
          warnings.push(`a block of ${item} stays code: ${Object(error).message}`);
        }
      }
    }
  return { edits, images, earlier, warnings, errors: [...errors] };
}

function parsePost(html: string): Document {
  const limit = exceededPageLimit({ bytes: Buffer.from(html), text: html, encoding: 'utf-8' });
  if (limit) throw new Error(`it has ${limit}`);
  return parseHtml(html, { subject: 'it' });
}

/** `figure` is a block, or the element of a still. */
function editsIn(figure: Element) {
  const { node, block } =
    figure.name === TAG ? { node: figure, block: { pre: figure, source: figure, anchor: figure } } : boxOf(figure);
  if (![node, block.anchor].every((one) => locationOf(one)?.endTag))
    throw new Error('it is cut off; give its post a description');
  return editsOf(node, block);
}

/** An image that links to its post, as HTML that is also well-formed XHTML. */
const linkedImage = (source: string, alternative: string, link: string): string =>
  `<p><a href="${escaped(link)}"><img src="${escaped(source)}" alt="${escaped(alternative)}"/></a></p>`;
