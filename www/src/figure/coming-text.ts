// The text of a coming caption, and the three dots that mark it as unfinished.

import { html, type TemplateResult } from 'lit';
import { unbrokenParts } from '../scenario/presentation/caption-parts.js';

/** The text is generated content, so that scripts and screen readers do not take it for the current caption. */
export function comingText(text: string): TemplateResult {
  const parts = unbrokenParts(text).map(
    (part, i) => html`<span class=${i % 2 ? 'unbroken' : ''} data-text=${part}></span>`,
  );
  return html`<span part="coming" aria-hidden="true">${parts}<span class="coming-dots"><i></i><i></i><i></i></span></span>`;
}

/** Moves the dots below a caption whose last line is full, or is scrolled out of view. */
export function placeDots(area: Element): void {
  for (const dots of area.querySelectorAll<HTMLElement>('.coming-dots')) {
    const caption = dots.closest('p') as HTMLElement;
    dots.classList.remove('below');
    const [own, room] = [dots.getBoundingClientRect(), caption.getBoundingClientRect()];
    const overflowPx = caption.scrollHeight - caption.clientHeight;
    dots.classList.toggle('below', overflowPx > 0 || own.left < room.left || own.right > room.right);
    dots.style.setProperty('--_overflow', `${overflowPx}px`);
  }
}
