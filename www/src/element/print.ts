// A figure cannot load during printing. One that has not loaded shrinks to its fallback content, or prints the page's address.

import { sheetOf } from '../ui/sheet.js';
import { languageIn } from '../util/language.js';
import { languageOf } from './attributes.js';

const NOTE = { en: 'See this figure at ', zh: '在线查看这张交互图：' };
const STYLE = `@media print { :host { grid-template-rows: auto; block-size: auto !important } :host::before { display: none !important }
.poster, .load-failure { position: static !important; display: block; overflow: visible; overflow-wrap: anywhere }
.poster::after { content: attr(data-note) } }`;

const posters = new Set<WeakRef<HTMLSlotElement>>();

/** Enables the print fallback for as long as the slot stays in its element. */
export function printFallback(slot: HTMLSlotElement): void {
  posters.add(new WeakRef(slot));
  addEventListener('beforeprint', preparePosters);
}

function preparePosters(): void {
  for (const reference of posters) {
    const slot = reference.deref();
    if (slot?.isConnected) prepare(slot, slot.parentNode as ShadowRoot);
  }
}

function prepare(slot: HTMLSlotElement, root: ShadowRoot): void {
  // A baked poster needs the reserved box, unless it has a sequence diagram.
  if (root.host.querySelector('.raft-poster:not(:has(.raft-sequence))')) return;
  const hasFallback = slot
    .assignedNodes()
    .some((node) => (node instanceof Element ? !node.matches('script,noscript,template') : node.textContent?.trim()));
  slot.dataset.note = hasFallback ? '' : NOTE[languageIn(languageOf(root.host))] + location.href.split('#')[0];
  const sheet = sheetOf(STYLE);
  root.adoptedStyleSheets.push(sheet);
  const restore = () => {
    root.adoptedStyleSheets = root.adoptedStyleSheets.filter((other) => other !== sheet);
  };
  addEventListener('afterprint', restore, { once: true });
}
