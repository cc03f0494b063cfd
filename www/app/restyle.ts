import { pause } from '../src/engine/pause.js';

/**
 * Changes something after which a browser works out the style of every element anew. It does so at once, and not together with the
 * picture; a ring of thousands of elements has its turn a moment later.
 */
export async function restyle(change: () => void): Promise<void> {
  const root = document.documentElement;
  root.classList.add('restyling');
  change();
  root.getBoundingClientRect();
  await pause();
  root.classList.remove('restyling');
  root.getBoundingClientRect();
}
