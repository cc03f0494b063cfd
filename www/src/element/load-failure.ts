import { sheetOf } from '../ui/sheet.js';

// The catalogues and the styles are among the files that may be missing, so this message brings its own.
const EN = 'This figure could not be loaded. Reload the page to try again.';
const ZH = '无法加载这张图，请刷新页面后重试。';
const STYLE = `.load-failure { position: absolute; inset: auto 0 0; margin: 0; padding: 8px 12px; border: 1px solid #8888;
  border-radius: 8px; background: Canvas; color: CanvasText; font: 14px/1.5 system-ui, sans-serif; text-align: center }
.load-failure.in-flow { position: static }`;

/** Says that the element's code could not be downloaded. The element's children stay visible. */
export function showLoadFailure(element: HTMLElement, language: string): void {
  const root = element.shadowRoot ?? element.attachShadow({ mode: 'open' });
  const message = document.createElement('p');
  // Only a poster has a reserved box to place the message in.
  const poster = root.querySelector('.poster');
  message.className = poster ? 'load-failure' : 'load-failure in-flow';
  message.role = 'alert';
  message.textContent = /^zh\b/i.test(language) ? ZH : EN;
  root.adoptedStyleSheets = [...new Set([...root.adoptedStyleSheets, sheetOf(STYLE)])];
  root.replaceChildren(poster ?? document.createElement('slot'), message);
}
