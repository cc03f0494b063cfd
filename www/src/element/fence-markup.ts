// Reads the HTML that site generators write for a fenced `raft` block. The page's scan and `bake` share it, so that the script
// hides what `bake` removes. This file is in the first load.

/** Marp's script replaces each `pre` with an element of its own. */
export const PRE = 'pre,marp-pre';
/** How site generators mark the language: on the `code`, on the `pre`, or on a box around it. */
export const MARKED =
  '.language-raft,.lang-raft,.highlight-raft,:is(pre,code,figure.highlight).raft,pre[lang=raft],[data-lang=raft],[data-language=raft]';
export const LINE_NUMBERS = '.ln,.lineno,.linenos,.gutter';
/** The box that a generator draws around a block. */
const BOX =
  'div.language-raft,div.highlight-raft,div.highlight,figure.highlight,div.sourceCode,div.expressive-code,div.code-toolbar';
/** VitePress switches the tabs of a code group by their positions, so a figure goes inside its tab. */
const TAB = '.vp-code-group>.blocks>*';
/** Elements that are only layout. Any other element beside a block is the author's content. */
const WRAPPER = 'div,span,nav,i,br,figure,figcaption,table,tbody,tr,td';
/** Elements that end a line, with or without a newline. */
const LINES = '.token-line,.ec-line,.line:not(:last-child),code:not(:last-of-type),code>div,pre>div,tr,li';

/** What a node of the DOM and one of `bake`'s parser have in common. */
interface TreeNode<Node> {
  nodeType: number;
  parentNode: Node | null;
  nextSibling: Node | null;
  childNodes?: Iterable<Node>;
}

/** The operations that differ between the DOM and `bake`'s parser. */
export interface Tree<Node> {
  /** False unless the node is an element. */
  matches(node: Node, selector: string): boolean;
  closest(node: Node, selector: string): Node | null | undefined;
  all(node: Node, selector: string): ArrayLike<Node>;
  /** The text content, or the `alt` of an image. */
  text(node: Node): string;
}

/** Part of a line: its text, the node that it comes from, and the number of newlines before it in that node. */
export type Piece<Node> = [text: string, node: Node, offset: number];

const TEXT_NODE = 3;
const COMMENT_NODE = 8;
const NUMBERS = /^\d[\d\s]*$/;

/** The element that holds all lines of a block. Whatever is beside a single `code` is not part of the text. */
export function findCodeElement<Node>(tree: Tree<Node>, pre: Node): Node {
  const codes = tree.all(pre, 'code:not(code code)');
  return codes.length === 1 ? (codes[0] as Node) : pre;
}

/** The lines of a block, without their numbers. */
export function readLines<Node extends TreeNode<Node>>(tree: Tree<Node>, pre: Node): Piece<Node>[][] {
  const lines: Piece<Node>[][] = [[]];
  /** True right after an element has ended a line. A newline that follows it must not end a second line. */
  let isEnded = false;
  const read = (node: Node) => {
    const isBreak = tree.matches(node, 'br');
    if (isBreak || node.nodeType === TEXT_NODE || tree.matches(node, 'img.emoji')) {
      (isBreak ? '\n' : tree.text(node)).split('\n').forEach((text, offset) => {
        if (offset && !isEnded) lines.push([]);
        if (offset || text) isEnded = false;
        if (text) lines.at(-1)?.push([text, node, offset]);
      });
    } else if (!tree.matches(node, `${LINE_NUMBERS},summary,script,style`) && !isAccessory(tree, node)) {
      const start = lines.length;
      for (const child of node.childNodes ?? []) read(child);
      if (!tree.matches(node, LINES)) return;
      // An empty line may hold a newline already, to keep its height.
      while (lines.length > start && !lines.at(-1)?.length) lines.pop();
      lines.push([]);
      isEnded = true;
    }
  };
  for (const child of findCodeElement(tree, pre).childNodes ?? []) read(child);

  // Strip line numbers. No scenario begins with a number, so a leading number on the first line is a line number,
  // whatever its markup. Later lines must continue the sequence.
  let next: number | undefined;
  for (const line of lines) {
    const at = line.findIndex(([text]) => text.trim());
    if (at < 0) continue;
    const number = Number(/^\s*(\d+)[\s.:|]*$/.exec(line[at]?.[0] ?? '')?.[1]);
    next ??= number;
    if (number !== next) continue;
    line.splice(0, at + 1);
    next++;
  }
  // nbconvert repeats the language as the first line.
  return lines.slice(lines[1] && textOf(lines.slice(0, 1)) === 'raft' ? 1 : 0);
}

export const textOf = (lines: Piece<unknown>[][]): string =>
  lines.map((line) => line.map(([text]) => text).join('')).join('\n');

/**
 * The element that the figure replaces: the outermost generated element that contains only the block and its
 * accessories. If the `pre` also contains a title, the result is an element inside the `pre`.
 */
export function findBox<Node extends TreeNode<Node>>(tree: Tree<Node>, pre: Node): Node {
  let box = findCodeElement(tree, pre);
  let hasAccessories = false;
  for (let inner = box, outer = box.parentNode; outer; inner = outer, outer = outer.parentNode) {
    const isGenerated = tree.closest(outer, PRE) || (tree.matches(outer, WRAPPER) && tree.closest(outer, BOX));
    if (!isGenerated || tree.matches(outer, TAB)) break;
    const others = [...(outer.childNodes ?? [])].filter((node) => node !== inner);
    if (!others.every((node) => hasNoContent(tree, node))) break;
    hasAccessories ||= others.some((node) => tree.matches(node, '*'));
    // A figure cannot take the place of a row or a cell.
    if (tree.matches(outer, `${PRE},${BOX}${hasAccessories ? ',div,figure,table' : ''}`)) box = outer;
  }
  return box;
}

/**
 * The element after which the figure is inserted. Expressive Code resets all styles inside its box, so the figure goes
 * outside it.
 */
export function findInsertionPoint<Node>(tree: Tree<Node>, box: Node): Node {
  const frame = tree.closest(box, 'div.expressive-code');
  return frame && tree.all(frame, PRE).length === 1 ? frame : (tree.closest(box, PRE) ?? box);
}

/** Whether this is a block's copy button, the name of its language, or its line numbers. */
export function isAccessory<Node extends TreeNode<Node>>(tree: Tree<Node>, node: Node): boolean {
  const is = (selector: string, text: RegExp) => tree.matches(node, selector) && text.test(tree.text(node).trim());
  return (
    tree.matches(node, 'pre button,button[class*=copy i]') ||
    is('button:not([id],[onclick])', /^$/) ||
    is('button,[class*=copy i],[class*=lang],.toolbar-item', /^(copy( code| to clipboard)?|复制(代码)?|raft)$/i) ||
    is(`${LINE_NUMBERS},[class*=line-num],td:has(+td pre),td:first-child pre`, NUMBERS) ||
    (precedesCode(tree, node) && is('pre>*', NUMBERS))
  );
}

/** In `bake`, the selector `:has(+code)` would search all later siblings, and a highlighted listing has thousands. */
function precedesCode<Node extends TreeNode<Node>>(tree: Tree<Node>, node: Node): boolean {
  let next = node.nextSibling;
  while (next && !tree.matches(next, '*')) next = next.nextSibling;
  return !!next && tree.matches(next, 'code');
}

function hasNoContent<Node extends TreeNode<Node>>(tree: Tree<Node>, node: Node): boolean {
  if (node.nodeType === TEXT_NODE) return !tree.text(node).trim();
  if (node.nodeType === COMMENT_NODE || isAccessory(tree, node)) return true;
  // An empty element with an id counts as content, because a link or a script may refer to it.
  const isWrapper = tree.matches(node, WRAPPER) && !tree.matches(node, '[id]');
  return isWrapper && [...(node.childNodes ?? [])].every((child) => hasNoContent(tree, child));
}
