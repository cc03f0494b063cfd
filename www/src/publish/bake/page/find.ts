// Finds the blocks and the elements of a page, as the element's script would.

import { type AnyNode, type Document, type Element, hasChildren, isTag, isText, type Text } from 'domhandler';
import type { Token } from 'parse5';
import {
  findBox,
  findCodeElement,
  findInsertionPoint,
  isAccessory,
  LINE_NUMBERS,
  MARKED,
  PRE,
  readLines,
  type Tree,
  textOf,
} from '../../../element/fence-markup.js';
import { normalAttributes } from '../../../scenario/presentation/attribute-values.js';
import { CHILD_SCRIPT } from '../../../scenario/presentation/script-in-place.js';
import { optionsIn } from '../../../scenario/text-form/options.js';
import type { Attributes } from '../../markdown/markup.js';
import { all, closest, first, lineage, locationOf, matches } from './html.js';

export const TAG = 'raft-playground';
export const OPT_OUT = 'data-no-bake';

const TREE: Tree<AnyNode> = {
  matches,
  closest,
  all: (node, selector) => (hasChildren(node) ? all(node, selector) : []),
  text: (node) => (isTag(node) && node.name === 'img' ? (node.attribs.alt ?? '') : textIn(node)),
};

/** A text, and its place in the page. */
export interface Located {
  text: string;
  /** The line of the page that holds the text's line with this index. */
  pageLine(index: number): number | undefined;
}

/** A fenced block or an element. */
export interface Found {
  /** The element, or the part of the page that a block's figure replaces. */
  node: Element;
  /** Undefined for an element. */
  block?: Block;
  /** Those of its figure, with the option lines. */
  attributes: Attributes;
  /** Its scenario, if that is written in place. */
  script: Located | undefined;
}

export interface Block {
  pre: Element;
  /** It holds the lines. */
  source: Element;
  /** The figure follows it. */
  anchor: Element;
}

/** The figures of a page, in document order. */
export function findFigures(document: Document): Found[] {
  const blocks = new Set(codeBlocks(document).filter(isMarked));
  return all(document, `${TAG},${PRE}`).flatMap((node) => {
    // A downloaded figure that is pasted into a page has its own script.
    if (node.name === TAG) return closest(node.parent, `${TAG},.raft-file[data-checksum]`) ? [] : elementOf(node);
    return blocks.has(node) ? blockOf(node) : [];
  });
}

/** The code blocks of any language, without fallbacks, columns of line numbers and those in an editor. */
export const codeBlocks = (document: Document): Element[] =>
  all(document, PRE).filter(
    (pre) =>
      !closest(pre.parent, `${TAG},${PRE},${LINE_NUMBERS}`) &&
      !isAccessory(TREE, pre) &&
      (closest(pre, '[contenteditable]')?.attribs.contenteditable ?? 'false') === 'false',
  );

/**
 * Whether `data-no-bake` applies. The attribute can be on the figure or around it. Generators put a block's attributes on its `pre` or
 * its `code`.
 */
export const isOptedOut = (node: Element): boolean =>
  Boolean(closest(node, `[${OPT_OUT}]`) ?? first(node, `[${OPT_OUT}]`));

export const isMarked = (pre: Element): boolean => Boolean(closest(pre, MARKED) ?? first(pre, MARKED));

export function textOfBlock(pre: Element): Located {
  const lines = readLines<AnyNode>(TREE, pre);
  return {
    text: textOf(lines).trimEnd(),
    pageLine(index) {
      const [, node, offset = 0] = lines[index]?.[0] ?? [];
      return node && located(textIn(node), locationOf(node)).pageLine(offset);
    },
  };
}

/** The part of a document that a block's figure replaces. */
export function boxOf(pre: Element): { node: Element; block: Block } {
  const node = findBox<AnyNode>(TREE, pre) as Element;
  const block = {
    pre,
    source: findCodeElement(TREE, pre) as Element,
    anchor: findInsertionPoint(TREE, node) as Element,
  };
  return { node, block };
}

function blockOf(pre: Element): Found {
  const script = textOfBlock(pre);
  const { node, block } = boxOf(pre);
  // The figure takes the block's id, so that links to the block lead to the figure.
  const around = lineage(pre);
  const id = around.slice(0, Math.max(around.indexOf(node), 0) + 1).findLast(({ attribs }) => attribs.id)?.attribs.id;
  const attributes = { ...(id && { id }), show: 'ring logs caption', ...optionsIn(script.text), source: script.text };
  return { node, block, attributes, script };
}

function elementOf(node: Element): Found {
  const child = node.children.find((one) => matches(one, CHILD_SCRIPT));
  const { source } = node.attribs;
  const script =
    source === undefined
      ? child && located(textIn(child), locationOf(textNodesIn(child).at(-1)))
      : located(source, locationOf(node)?.attrs?.source);
  // The element's own attributes come first, and win.
  const own = normalAttributes(node.attribs);
  const attributes = { ...own, ...normalAttributes(optionsIn(script?.text ?? '')), ...own };
  return { node, attributes, script };
}

const textNodesIn = (node: AnyNode): Text[] =>
  isText(node) ? [node] : hasChildren(node) ? node.children.flatMap(textNodesIn) : [];

const textIn = (node: AnyNode): string =>
  textNodesIn(node)
    .map(({ data }) => data)
    .join('');

/**
 * Maps a text's lines to those of the page. Lines are counted from the end, because the parser drops a first newline. One that is
 * written as `&#10;` ends no line of the page.
 */
const located = (text: string, location: Token.Location | undefined): Located => ({
  text,
  pageLine(index) {
    const linesAfter = text.split('\n').length - 1 - index;
    return location && Math.max(location.startLine, location.endLine - linesAfter);
  },
});
