/** HTML that embeds the element. `src` is a link (`#v1:…`) or the URL of a file, and is escaped. */
export function embedOf(src: string, controls: 'full' | 'mini'): string {
  // In the build, this chunk is one folder below the element. The variable keeps Vite from treating the URL as an asset.
  const here = import.meta.url;
  const script = new URL('../raft-playground.js', here).href;
  const shown = controls === 'full' ? 'controls' : `controls="${controls}"`;
  return `<script type="module" src="${attribute(script)}"></script>\n<raft-playground src="${attribute(src)}" ${shown}></raft-playground>`;
}

function attribute(text: string): string {
  return text.replaceAll('&', '&amp;').replaceAll('"', '&quot;').replaceAll('<', '&lt;').replaceAll('>', '&gt;');
}
