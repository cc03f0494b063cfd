// Replaces the blocks in a feed with images, since feed readers run no scripts and remove inline SVG.

import { isUtf8 } from 'node:buffer';
import { legacyHookDecode } from '@exodus/bytes/encoding.js';
import { optionsIn } from '../../../scenario/text-form/options.js';
import { languageIn } from '../../../util/language.js';
import { pictureAttributes } from '../../picture/picture-input.js';
import { type Block, type Found, findFigures, isOptedOut } from '../page/find.js';
import { escaped, locationOf, parseHtml } from '../page/html.js';
import { editsOf } from '../page/page.js';
import { exceededPageLimit } from '../page/page-limits.js';
import { type Edit, spliceText } from '../page/page-source.js';
import type { Note, Site } from '../site.js';
import { type Content, editorOf, type Feed } from './content.js';
import { type Image, type ImageCache, imageOf } from './image.js';
import { readJsonFeed } from './json.js';
import { addressOf, rootOf } from './site-address.js';
import { NOT_UTF8, readXmlFeed } from './xml.js';

/** The root element is among the first characters, after a declaration, a style sheet and comments. */
const XML_FEED = /^\s*(?=<)[\s\S]{0,2000}?<(rss|feed|rdf:RDF)[\s>]/;
const JSON_FEED = /^\s*\{.*?"version"\s*:\s*"https?:(\\?\/){2}jsonfeed\.org/s;
/** The HTML in a feed may be escaped, as XML or as JSON. */
const BLOCK =
  /\b(language|lang|highlight)-raft(?![\w-])|\b(class|lang|language)=(\\?["']|&#?\w+;)?([\w-]+ )*raft(?![\w-])/;
const NO_ADDRESS =
  "it gives no absolute address of a post or of itself, which an image needs; set the site's address in your generator";

export interface BakedFeed {
  bytes: Uint8Array;
  /** One for each block that was replaced. */
  images: Image[];
  notes: Note[];
}

/** Undefined unless the file is an RSS, Atom or JSON feed that seems to have a block. `path` is relative to the site's root. */
export async function bakeFeed(
  path: string,
  bytes: Uint8Array,
  site: Site,
  cache: ImageCache,
): Promise<BakedFeed | undefined> {
  const decoded = legacyHookDecode(bytes);
  const read = XML_FEED.test(decoded) ? readXmlFeed : JSON_FEED.test(decoded) ? readJsonFeed : undefined;
  if (!read || !BLOCK.test(decoded)) return undefined;
  try {
    if (!isUtf8(bytes)) throw new Error(NOT_UTF8);
    // With its byte order mark.
    const text = Buffer.from(bytes).toString();
    const { edits, images, notes } = await replaceBlocks(read(text), { text, path, site, cache });
    const baked = spliceText({ bytes, text, encoding: 'utf-8' }, edits);
    // In XHTML, the tags around a block may not be those that an HTML parser sees.
    read(baked);
    return { bytes: Buffer.from(baked), images, notes };
  } catch (error) {
    const message = `this feed is left as it was, because ${messageOf(error)}`;
    return { bytes, images: [], notes: [{ kind: 'warning', message }] };
  }
}

interface Surroundings {
  text: string;
  path: string;
  site: Site;
  cache: ImageCache;
}

async function replaceBlocks(feed: Feed, { text, path, site, cache }: Surroundings) {
  const [edits, images, notes]: [Edit[], Image[], Note[]] = [[], [], []];
  const self = webAddress(feed.self);
  const links = feed.posts.map(({ link }) => webAddress(link, self));
  for (const [i, { contents }] of feed.posts.entries())
    for (const content of contents) {
      const blocks = blocksIn(content);
      if (blocks.length === 0) continue;
      const root = rootOf(site, path, self, links[i]);
      if (!root) throw new Error(NO_ADDRESS);
      const inFeed = editorOf(text, content);
      for (const found of blocks) {
        try {
          const { place, removals } = editsIn(found);
          const image = await imageOf(attributesOf(found, feed), cache);
          const source = addressOf(site, root, image.name);
          const html = linkedImage(source, image.alternative, (links[i] ?? root).href);
          edits.push(...[...removals, { start: place, end: place, html }].map(inFeed));
          images.push(image);
        } catch (error) {
          const start = locationOf(found.node)?.startOffset ?? 0;
          const line = text.slice(0, inFeed({ start, end: start, html: '' }).start).split('\n').length;
          notes.push({ kind: 'warning', line, message: `this block stays code: ${messageOf(error)}` });
        }
      }
    }
  return { edits, images, notes };
}

function webAddress(address: string | undefined, base?: URL): URL | undefined {
  const url = address && URL.canParse(address, base) ? new URL(address, base) : undefined;
  return url && /^https?:$/.test(url.protocol) ? url : undefined;
}

type FoundBlock = Found & { block: Block };

function blocksIn({ html }: Content): FoundBlock[] {
  if (!BLOCK.test(html)) return [];
  const limit = exceededPageLimit({ bytes: Buffer.from(html), text: html, encoding: 'utf-8' });
  if (limit) throw new Error(`a post in it has ${limit}`);
  return findFigures(parseHtml(html)).filter(
    (one): one is FoundBlock => one.block !== undefined && !isOptedOut(one.node),
  );
}

function editsIn({ node, block }: FoundBlock) {
  if (![node, block.anchor].every((one) => locationOf(one)?.endTag))
    throw new Error('it is cut off; give its post a description');
  return editsOf(node, block);
}

/** As in a page, the labels are in the block's language, or else in that of the text around it. */
function attributesOf({ script }: Found, { language = '' }: Feed) {
  const source = script?.text ?? '';
  return pictureAttributes(
    { source },
    { lang: optionsIn(source).lang ?? (language ? languageIn(language) : undefined) },
  );
}

/** It is also well-formed XHTML. */
const linkedImage = (source: string, alternative: string, link: string): string =>
  `<p><a href="${escaped(link)}"><img src="${escaped(source)}" alt="${escaped(alternative)}"/></a></p>`;

const messageOf = (error: unknown): string => (error instanceof Error ? error.message : String(error));
