// A host page may scale the element, as a slide deck does. Pointer events and client rectangles are then in other units than the layout.

/** Viewport pixels per layout pixel of an HTML element or an outermost `svg`. */
export function screenScale(element: Element): number {
  const shown = element.getBoundingClientRect().width;
  const laidOut = element instanceof HTMLElement ? element.offsetWidth : element.clientWidth;
  // The layout width is rounded.
  return shown && laidOut && Math.abs(shown - laidOut) >= 1 ? shown / laidOut : 1;
}

/** The pointer's position in layout pixels, from the element's top left corner. */
export function pointerIn(element: Element, { clientX, clientY }: MouseEvent): { x: number; y: number } {
  const { left, top } = element.getBoundingClientRect();
  const scale = screenScale(element);
  return { x: (clientX - left) / scale, y: (clientY - top) / scale };
}
