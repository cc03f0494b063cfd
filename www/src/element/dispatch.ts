/** Dispatches an event of an element. `error` stops at the document, since `window.onerror` would take it for an uncaught exception. */
export function dispatch(element: Element, type: string, detail?: unknown): void {
  const event = new CustomEvent(type, { detail, bubbles: true, composed: true });
  const page = element.ownerDocument;
  const stop = (seen: Event) => seen === event && event.stopPropagation();
  if (type === 'error') page.addEventListener(type, stop);
  element.dispatchEvent(event);
  page.removeEventListener(type, stop);
}
