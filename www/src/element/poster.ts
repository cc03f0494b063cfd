import { canRender, sheetOf } from '../ui/sheet.js';
import { printFallback } from './print.js';
import size from './size.css?inline';

/** Reserves the element's height and shows its children, while no run is shown. */
export function showPoster(element: HTMLElement): ShadowRoot {
  const root = element.shadowRoot ?? element.attachShadow({ mode: 'open' });
  const slot = document.createElement('slot');
  slot.className = 'poster';
  root.replaceChildren(slot);
  if (!canRender()) return root;
  root.adoptedStyleSheets = [sheetOf(size)];
  printFallback(slot);
  return root;
}
