// Shows fenced `raft` code blocks as figures. A framework may own the blocks, so they are hidden, and never moved or removed.

import { optionsIn } from '../scenario/text-form/options.js';
import {
  findBox,
  findInsertionPoint,
  isAccessory,
  LINE_NUMBERS,
  MARKED,
  PRE,
  readLines,
  type Tree,
  textOf,
} from './fence-markup.js';
import { isUnclosed } from './unclosed.js';

/** A block that is shown as a figure. */
interface Fence {
  pre: HTMLElement;
  /** The element that is hidden in favour of the figure. */
  box: HTMLElement;
  /** The element after which the figure is inserted. */
  anchor: HTMLElement;
  figure: Element;
  /** The block's `textContent` when it was last read. */
  content: string | null;
  /** True if the page has removed or moved the figure itself. The figure is then not put back. */
  isTaken?: boolean;
}

const DOM: Tree<Node> = {
  matches: (node: Element, selector) => node.matches?.(selector),
  closest: (node: Element, selector) => node.closest?.(selector),
  all: (node: Element, selector) => node.querySelectorAll(selector),
  text: (node: HTMLImageElement) => node.alt ?? node.textContent,
};

/** Each fence is stored under both its `pre` and its box. */
const fences = new WeakMap<Element, Fence>();
/** The fences and the roots that are kept up to date. Both are forgotten when they leave the page. */
const followed = new Set<Fence>();
const roots = new Set<ParentNode>();
let observer: MutationObserver | undefined;

/** Whether the element is a hidden block, whose figure follows it. */
export const isHiddenFence = (element: Element): boolean => fences.has(element);

/** Puts a figure after every fenced `raft` block under `root`, and keeps doing so as the page changes. */
export function followFences(root: ParentNode): void {
  observer ??= new MutationObserver(update);
  observer.observe(root.getRootNode(), { childList: true, characterData: true, subtree: true });
  roots.add(root);
  update(observer.takeRecords());
}

function update(changes: MutationRecord[]): void {
  const removed = new Set(changes.flatMap(({ removedNodes }) => [...removedNodes]));
  for (const fence of followed) {
    // If the block was removed too, a framework is re-rendering its children, and the page has not taken the figure.
    fence.isTaken ||= removed.has(fence.figure) && !removed.has(fence.anchor);
    syncFigure(fence);
  }
  for (const root of roots) {
    const blocks = [...root.querySelectorAll<HTMLElement>(PRE)].filter(isBlock);
    for (const pre of blocks) followed.add(fences.get(pre) ?? showAsFigure(pre));
    if (!root.isConnected) roots.delete(root);
  }
  // Discard the mutations that this function has caused.
  observer?.takeRecords();
}

/** Keeps a figure beside its block, and removes it once the block is gone or its text has changed. */
function syncFigure(fence: Fence): void {
  const { pre, box, anchor, figure, isTaken } = fence;
  // A tool that morphs the page to its new HTML removes the figure, and also the style that hides the block.
  const isMorphed = pre.isConnected && !figure.isConnected && box.style.display !== 'none';
  const isCurrent =
    !isMorphed &&
    (pre.getRootNode() === figure.getRootNode() || (isTaken && (pre.isConnected || !figure.isConnected))) &&
    isBlock(pre) &&
    (pre.textContent === fence.content || textOf(readLines(DOM, pre)) === figure.getAttribute('source'));
  if (!isCurrent) {
    figure.remove();
    box.style.removeProperty('display');
    for (const key of [pre, box]) fences.delete(key);
  } else if (!isTaken && figure.parentNode === anchor.parentNode && anchor.nextElementSibling !== figure)
    anchor.after(figure);
  if (!isCurrent || !pre.isConnected) followed.delete(fence);
}

function showAsFigure(pre: HTMLElement): Fence {
  const source = textOf(readLines(DOM, pre));
  const box = findBox(DOM, pre) as HTMLElement;
  const anchor = findInsertionPoint(DOM, box) as HTMLElement;
  const next = anchor.nextElementSibling;
  // A router may restore a copy of the page, which has its figures already.
  const figure = box.style.display === 'none' && next?.getAttribute('source') === source ? next : createFigure(source);
  // Unlike `hidden`, this wins over the page's style sheets.
  box.style.setProperty('display', 'none', 'important');
  if (figure !== next) anchor.after(figure);
  const fence = { pre, box, anchor, figure, content: pre.textContent };
  for (const key of [pre, box]) fences.set(key, fence);
  return fence;
}

/** Creates the figure for a block, with the source text as its fallback content. */
function createFigure(source: string): Element {
  const figure = document.createElement('raft-playground');
  for (const [name, value] of Object.entries({ source, show: 'ring logs caption', ...optionsIn(source) }))
    figure.setAttribute(name, value);
  figure.appendChild(document.createElement('pre')).appendChild(document.createElement('code')).append(source);
  return figure;
}

function isBlock(pre: HTMLElement): boolean {
  if (!pre.closest(MARKED) && !pre.querySelector(MARKED)) return false;
  const figure = pre.closest('raft-playground');
  const isFallback = figure && !isUnclosed(figure);
  const isPartOfBlock = pre.parentElement?.closest(`${PRE},${LINE_NUMBERS}`) || isAccessory(DOM, pre);
  return !isFallback && !pre.isContentEditable && !isPartOfBlock;
}
