export const CHILD_SCRIPT = 'script[type="application/json"],script[type="text/raft"],template[data-raft]';

/** A scenario that is written in place, as JSON or in the text form: the attribute `source`, or else a child script. */
export function scriptIn(element: Pick<Element, 'getAttribute' | 'querySelector'>): string | undefined {
  const source = element.getAttribute('source');
  if (source !== null) return source;
  const child = element.querySelector(`:scope > :is(${CHILD_SCRIPT})`);
  if (!child) return undefined;
  return child.textContent || (child instanceof HTMLTemplateElement ? child.content.textContent : '') || '';
}
