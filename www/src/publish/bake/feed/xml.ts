// Reads a feed in RSS 1.0, RSS 2.0 or Atom.

import { parseXml, XmlCdata, XmlDeclaration, XmlElement, XmlError, XmlText } from '@rgrove/parse-xml';
import { MAX_ELEMENTS } from '../page/page-limits.js';
import { type Content, type Feed, MAX_DEPTH, type Post, SPELLINGS, TOO_DEEP } from './content.js';

const OPTIONS = { includeOffsets: true, preserveCdata: true, preserveComments: true, preserveXmlDeclaration: true };
export const NOT_UTF8 = 'it is not in UTF-8';
/** One of the things that may precede the root element. */
const PROLOG = /\s+|<\?.*?\?>|<!--.*?-->|<!DOCTYPE[^[>]*(\[.*?\]\s*)?>/gsy;
/** Text that holds no tags, or else a tag. The groups are the slash of an end tag, and that of an empty element. */
const TAG = /<!\[CDATA\[.*?(?:\]\]>|$)|<!--.*?(?:-->|$)|<(?![!?])(\/?)[^<>]*?(\/?)>/gs;

export const isXmlFeed = (text: string): boolean => /^<([\w.-]+:)?(rss|feed|RDF)[\s>]/.test(text.replace(PROLOG, ''));

/** It throws if the text is not well-formed. */
export function readXmlFeed(text: string): Feed {
  const { root, children } = parse(text);
  const encoding = children.find((node) => node instanceof XmlDeclaration)?.encoding ?? 'utf-8';
  if (!/^utf-?8$/i.test(encoding)) throw new Error(NOT_UTF8);
  const top = root as XmlElement;
  const [channel = top] = childrenOf(top, 'channel');
  // RSS 1.0 has its items beside the channel.
  const items = [...new Set([top, channel])].flatMap((parent) => childrenOf(parent, 'item', 'entry'));
  return {
    self: linkIn(channel, 'self'),
    home: linkIn(channel),
    posts: items.map((item) => postOf(item, text)),
  };
}

function parse(text: string) {
  let [depth, elements] = [0, 0];
  for (const [, end, empty] of text.matchAll(TAG)) {
    if (end === '' && ++elements > MAX_ELEMENTS)
      throw new Error(`it has more than ${MAX_ELEMENTS} elements, the limit`);
    if (empty === '') depth += end ? -1 : 1;
    if (depth > MAX_DEPTH) throw new Error(TOO_DEEP);
  }
  const resolveUndefinedEntity = (entity: string) => {
    if (!text.includes(`<!ENTITY ${entity.slice(1, -1)}`)) return undefined;
    throw new Error(`it uses ${entity}, and the entities of a DTD are not read; write the entity's text in its place`);
  };
  try {
    return parseXml(text, { ...OPTIONS, resolveUndefinedEntity });
  } catch (error) {
    // Keeps only the first line of the parser's message, because the others quote the feed.
    throw error instanceof XmlError ? new Error(`it is not well-formed XML: ${error.message.split('\n')[0]}`) : error;
  }
}

/** The child elements with one of these names. The prefix of a namespace is the feed's own choice, so it is ignored. */
const childrenOf = ({ children }: XmlElement, ...names: string[]): XmlElement[] =>
  children.filter((node): node is XmlElement => node instanceof XmlElement && names.includes(localName(node)));

const localName = ({ name }: XmlElement): string => name.slice(name.indexOf(':') + 1);

function postOf(item: XmlElement, text: string): Post {
  const links = [linkIn(item), childrenOf(item, 'guid', 'id')[0]?.text.trim()];
  const isAtom = localName(item) === 'entry';
  const elements = isAtom
    ? childrenOf(item, 'summary', 'content').filter(({ attributes }) => /html/.test(attributes.type ?? ''))
    : childrenOf(item, 'description', 'encoded');
  return { links, contents: elements.map((element) => contentOf(element, text)) };
}

/** The address in an element's link, after each `xml:base` around it. */
function linkIn(parent: XmlElement, relation = 'alternate'): string | undefined {
  const link = childrenOf(parent, 'link').find(({ attributes: { rel = 'alternate' } }) => rel === relation);
  if (!link) return undefined;
  const bases: string[] = [];
  for (let node: unknown = link; node instanceof XmlElement; node = node.parent)
    bases.unshift(node.attributes['xml:base'] ?? '');
  const address = link.attributes.href ?? link.text.trim();
  return [...bases, address].reduce((base, next) => (URL.canParse(next, base) ? new URL(next, base).href : next));
}

function contentOf({ children }: XmlElement, text: string): Content {
  if (children.some((node) => node instanceof XmlElement)) {
    const [start, end] = [children[0]?.start ?? 0, children.at(-1)?.end ?? 0];
    return { html: text.slice(start, end), pieces: [{ start, end, spelling: SPELLINGS.xhtml }] };
  }
  const texts = children.filter((node) => node instanceof XmlText);
  const { cdata, escaped } = SPELLINGS;
  return {
    html: texts.map((node) => node.text).join(''),
    pieces: texts.map((node) =>
      node instanceof XmlCdata
        ? { start: node.start + cdata.open.length, end: node.end - cdata.close.length, spelling: cdata }
        : { start: (node as XmlText).start, end: (node as XmlText).end, spelling: escaped },
    ),
  };
}
