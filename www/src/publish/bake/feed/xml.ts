// Reads a feed in RSS 1.0, RSS 2.0 or Atom.

import { parseXml, XmlCdata, XmlDeclaration, XmlElement, XmlError, XmlText } from '@rgrove/parse-xml';
import { type Content, type Feed, type Post, SPELLINGS } from './content.js';

const OPTIONS = { includeOffsets: true, preserveCdata: true, preserveComments: true, preserveXmlDeclaration: true };
export const NOT_UTF8 = 'it is not in UTF-8';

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
    self: addressIn(childrenOf(channel, 'link').find(({ attributes }) => attributes.rel === 'self')),
    language: childrenOf(channel, 'language')[0]?.text.trim() ?? top.attributes['xml:lang'],
    posts: items.map((item) => postOf(item, text)),
  };
}

function parse(text: string) {
  try {
    return parseXml(text, OPTIONS);
  } catch (error) {
    // Its further lines quote the text.
    throw error instanceof XmlError ? new Error(`it is not well-formed XML: ${error.message.split('\n')[0]}`) : error;
  }
}

/** The prefix of a namespace is the feed's own choice, so it is ignored. */
const childrenOf = ({ children }: XmlElement, ...names: string[]): XmlElement[] =>
  children.filter((node): node is XmlElement => node instanceof XmlElement && names.includes(localName(node)));

const localName = ({ name }: XmlElement): string => name.slice(name.indexOf(':') + 1);

function postOf(item: XmlElement, text: string): Post {
  const link =
    childrenOf(item, 'link').find(({ attributes: { rel = 'alternate' } }) => rel === 'alternate') ??
    childrenOf(item, 'guid').find(({ attributes }) => attributes.isPermaLink !== 'false');
  const isAtom = localName(item) === 'entry';
  const elements = isAtom
    ? childrenOf(item, 'summary', 'content').filter(({ attributes }) => /html/.test(attributes.type ?? ''))
    : childrenOf(item, 'description', 'encoded');
  return { link: addressIn(link), contents: elements.map((element) => contentOf(element, text)) };
}

/** The address in a link, after each `xml:base` around it. */
function addressIn(link: XmlElement | undefined): string | undefined {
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
