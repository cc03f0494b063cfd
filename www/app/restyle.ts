import { pause } from '../src/engine/pause.js';

/** As in base.css. */
const TURNS = ['logs-wait', 'ring-waits'];

/**
 * Changes something after which a browser works out the style of every element anew. It does so at once, and not together with the
 * picture; logs and a ring of hundreds and thousands of elements have their turns a moment later.
 */
export async function restyle(change: () => void): Promise<void> {
  const root = document.documentElement;
  root.classList.add(...TURNS);
  change();
  root.getBoundingClientRect();
  await giveTurns();
}

async function giveTurns(): Promise<void> {
  const root = document.documentElement;
  for (const turn of TURNS) {
    await pause();
    root.classList.remove(turn);
    root.getBoundingClientRect();
  }
}

/**
 * Does the same for a change of the system's theme. Scripts hear of one only after the styles are worked out, so a rule lies in wait for it.
 * It has a sheet of its own: where a media query changes its answer, Chromium drops the sheet's fonts and lays out every word again.
 */
export function restyleWithSystem(): void {
  const dark = matchMedia('(prefers-color-scheme: dark)');
  const sheet = new CSSStyleSheet();
  const awaitOther = () =>
    sheet.replaceSync(`@media screen and (prefers-color-scheme: ${dark.matches ? 'light' : 'dark'}) {
      raft-playground::part(dense):not(:focus-within),
      raft-playground::part(dense-logs):not(:focus-within) { content-visibility: hidden }
    }`);
  awaitOther();
  document.adoptedStyleSheets.push(sheet);
  dark.addEventListener('change', async () => {
    await pause();
    document.documentElement.classList.add(...TURNS);
    awaitOther();
    await giveTurns();
  });
}
