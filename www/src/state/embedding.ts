/**
 * The element and its script, as HTML for another page. `src` is a link (`#v1:…`) or the address of a file; whatever it says,
 * it stays within its attribute.
 */
export function embedOf(src: string, controls: 'full' | 'mini'): string {
  // In the built site this part lies one folder below the element. A variable, or the build would take it for a file of its own.
  const here = import.meta.url;
  const script = new URL('../raft-playground.js', here).href;
  const shown = controls === 'full' ? 'controls' : `controls="${controls}"`;
  return `<script type="module" src="${attribute(script)}"></script>\n<raft-playground src="${attribute(src)}" ${shown}></raft-playground>`;
}

function attribute(text: string): string {
  return text.replaceAll('&', '&amp;').replaceAll('"', '&quot;').replaceAll('<', '&lt;').replaceAll('>', '&gt;');
}
