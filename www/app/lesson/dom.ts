// Access to the markup that tools/scripts/site/lesson-pages/ writes.

import type { Language } from '../../src/i18n/index.js';
import { scrollWithinDocument } from '../../src/util/scroll.js';
import { WORDS } from './strings.js';

export const language: Language = document.documentElement.lang.startsWith('zh') ? 'zh' : 'en';
export const t = WORDS[language];

/** An element that the markup always has. */
export function one<E extends HTMLElement = HTMLElement>(selector: string, root: ParentNode = document): E {
  const element = root.querySelector<E>(selector);
  if (!element) throw new Error(`the lesson page has no ${selector}`);
  return element;
}

export const all = <E extends HTMLElement = HTMLElement>(selector: string, root: ParentNode = document): E[] => [
  ...root.querySelectorAll<E>(selector),
];

export function create(tag: string, className: string, ...children: (Node | string)[]): HTMLElement {
  const element = Object.assign(document.createElement(tag), className && { className });
  element.append(...children);
  return element;
}

export const textOf = (element: Element): string => element.textContent.replace(/\s+/g, ' ').trim();

/** Scrolls the text column as little as possible. If the elements do not all fit, the later ones win, and the start of each. */
export function reveal(...elements: (Element | null | undefined)[]): void {
  // The buttons cover the bottom of a page that scrolls.
  document.documentElement.style.scrollPaddingBottom = `${one('main > .controls').offsetHeight}px`;
  const scrollers = all('.reading, .text');
  for (const element of elements) {
    if (!element?.checkVisibility()) continue;
    scrollWithinDocument(element);
    for (const scroller of scrollers.filter((one) => one.contains(element)))
      scroller.scrollTop -= Math.max(0, scroller.getBoundingClientRect().top - element.getBoundingClientRect().top);
  }
  markMore();
}

/** Marks the row of buttons while the text or the page goes on below it. */
export function markMore(): void {
  const PADDING = 16;
  const hasMore = [document.documentElement, ...all('.reading, .text')].some(
    ({ scrollHeight, scrollTop, clientHeight }) => scrollHeight - scrollTop - clientHeight > PADDING,
  );
  one('main > .controls').toggleAttribute('data-more', hasMore);
}
