// If Markdown puts an element's end tag into a paragraph, browsers ignore that tag. The element then holds that paragraph,
// which is empty or has the fallback, and the rest of the post.

const AFTER_EMPTY = ':scope > p:empty ~ *';
const AFTER_FALLBACK = ':scope > :is(p ~ :is(h1, h2, h3), script + p:has(> img, > a) ~ p)';

/** Whether the page's following text has ended up inside the element. */
export function isUnclosed(element: Element): boolean {
  if (element.nextSibling) return false;
  // A poster may have several paragraphs too. Those from Markdown differ in that each starts a new line, without indentation.
  const isFromMarkdown = element.querySelector(':scope > p')?.previousSibling?.nodeValue?.endsWith('\n');
  return element.querySelector(isFromMarkdown ? `${AFTER_EMPTY}, ${AFTER_FALLBACK}` : AFTER_EMPTY) !== null;
}

/** The line break and the spaces with which a text node ends. */
const indentOf = (node: Node | null | undefined) => node?.nodeValue?.match(/\n[ \t]*$/)?.[0];

/**
 * HTML ignores the slash of `<raft-playground />`, and leaves no trace of it. Such an element is the last node of its parent,
 * and has children that no poster has, or a paragraph that is indented like the element itself. Inside a wrapper, that
 * paragraph is more likely a fallback.
 */
export function warnOfMissingEndTag(element: Element): void {
  if (element.nextSibling) return;
  const indent = indentOf(element.querySelector(':scope > p')?.previousSibling);
  const isWrapped = element.matches('figure > *, :not(body, main, article) > :first-child');
  if (
    (!isWrapped && indent === (indentOf(element.previousSibling) ?? '\n')) ||
    element.querySelector('h1, h2, p ~ p ~ p, raft-playground')
  )
    console.warn('The end tag </raft-playground> seems to be missing. "/>" does not close an element.', element);
}
