import { sheetOf } from '../ui/sheet.js';
import { languageIn } from '../util/language.js';

// The files with the strings and styles may be among those that failed to load, so this module has its own.
const en = {
  notLoaded: 'This figure could not be loaded. Reload the page to try again.',
  unclosed:
    'Markdown has put this figure’s end tag into a paragraph, so the element never closes. Write the scenario in a fenced raft block or in the attribute source.',
};
const zh: typeof en = {
  notLoaded: '无法加载这张交互图，请刷新页面后重试。',
  unclosed:
    'Markdown 把这张交互图的结束标签放进了段落，导致元素没有闭合。请改用 raft 代码块，或把场景写在 source 属性中。',
};
const WORDS = { en, zh };
export const UNCLOSED = en.unclosed;
/** Cancels the height that is reserved for the element, even if the page's style sheet sets it. */
const UNCLOSED_STYLE =
  ':host { display: block; block-size: auto !important } :host::before { display: none !important }';
const STYLE = `.load-failure { position: absolute; inset: auto 0 0; margin: 0; padding: 8px 12px; border: 1px solid #8888;
  border-radius: 8px; background: Canvas; color: CanvasText; font: 14px/1.5 system-ui, sans-serif; text-align: center }
:host([baked]:not([controls=none], [theme])) .load-failure { border: 0; background: none; color: inherit; font-size: 12px }
@media print { :host([baked]) .load-failure { display: none } }
.load-failure.in-flow { position: static }`;

/** Says that the element's code could not be downloaded. The element's children stay visible. */
export function showLoadFailure(element: HTMLElement, language: string): void {
  const root = element.shadowRoot ?? element.attachShadow({ mode: 'open' });
  // Only a poster has a reserved box to place the message in.
  const poster = root.querySelector('.poster');
  const message = createAlert(WORDS[languageIn(language)].notLoaded, !poster);
  root.adoptedStyleSheets = [...new Set([...root.adoptedStyleSheets, sheetOf(STYLE)])];
  root.replaceChildren(poster ?? document.createElement('slot'), message);
}

/** Explains that the element's end tag was ignored. The message goes above the page text that ended up inside the element. */
export function showUnclosed({ shadowRoot: root }: HTMLElement, language: string): void {
  if (!root) return;
  root.adoptedStyleSheets = [sheetOf(STYLE), sheetOf(UNCLOSED_STYLE)];
  root.replaceChildren(createAlert(WORDS[languageIn(language)].unclosed, true), document.createElement('slot'));
}

function createAlert(text: string, isInFlow: boolean): HTMLElement {
  const message = document.createElement('p');
  message.className = isInFlow ? 'load-failure in-flow' : 'load-failure';
  message.role = 'alert';
  message.textContent = text;
  return message;
}
