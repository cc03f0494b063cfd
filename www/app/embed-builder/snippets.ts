// The code that the builder offers for a figure.

import { optionsIn } from '../../src/element/fences.js';
import { escapeAttribute } from '../../src/state/embedding.js';
import { type Figure, formatFigure } from '../embed/figure.js';

export const FORMATS = ['html', 'iframe', 'markdown', 'image'] as const;
export type Format = (typeof FORMATS)[number];

export interface Embedding {
  figure: Figure;
  /** The URL of the folder that the site's files are served from, ending in a slash. */
  site: string;
  /** Describes the figure, as the text of an image or the title of a frame. */
  title: string;
  /** The text of the fallback link. */
  linkText: string;
  /** The URL of the poster. */
  poster: string | null;
  /** In pixels, in a blog column. */
  height: number;
}

/** The attributes that a fenced block has no line for. */
const NOT_IN_FENCES = ['src', 'servers', 'seed', 'preset'];

export function snippet(format: Format, embedding: Embedding): string {
  return { html, iframe, markdown, image }[format](embedding);
}

export function dataUrl(svg: string): string {
  return `data:image/svg+xml,${encodeURIComponent(svg).replace(/%(20|2C|2F|3A|3D)/g, decodeURIComponent)}`;
}

function html(embedding: Embedding): string {
  const { figure, site, poster, title, linkText } = embedding;
  return [
    tag('link', { rel: 'stylesheet', href: `${site}raft-playground.css` }),
    scriptTag(site),
    tag('raft-playground', figure.attributes),
    ...(figure.script === undefined ? [] : [`<script type="text/raft">\n${inScript(figure.script)}\n</script>`]),
    ...(poster === null ? [] : [`  ${tag('img', { src: poster, alt: title })}`]),
    `  ${tag('a', { href: pageOf(embedding) })}${escapeAttribute(linkText)}</a>`,
    '</raft-playground>',
  ].join('\n');
}

function iframe(embedding: Embedding): string {
  const { title, height, site } = embedding;
  const size = { width: '100%', height: String(height), style: 'border: 0', loading: 'lazy' };
  return [
    `${tag('iframe', { src: pageOf(embedding), title, ...size })}</iframe>`,
    `${tag('script', { async: '', src: `${site}embed-resize.js` })}</script>`,
  ].join('\n');
}

function markdown({ figure: { attributes, script = '' }, site }: Embedding): string {
  // Markdown passes a block of HTML through if its first line is one tag.
  if (NOT_IN_FENCES.some((name) => name in attributes))
    return `${tag('raft-playground', attributes)}\n</raft-playground>\n\n${scriptTag(site)}`;
  const written = optionsIn(script);
  const options = Object.entries(attributes).filter(([name]) => !(name in written));
  const text = [...options.map((option) => option.join(' ').trim()), script].join('\n').trim();
  const fence = '`'.repeat(Math.max(2, ...(text.match(/`+/g) ?? []).map(({ length }) => length)) + 1);
  return `${fence}raft\n${text}\n${fence}\n\n${scriptTag(site)}`;
}

function image(embedding: Embedding): string {
  const alt = embedding.title.replace(/[\\[\]<>`*_]/g, '\\$&');
  return `[![${alt}](${embedding.poster})](${pageOf(embedding)})`;
}

const pageOf = ({ site, figure }: Embedding): string => `${site}embed.html${formatFigure(figure)}`;

const scriptTag = (site: string): string =>
  `${tag('script', { type: 'module', src: `${site}raft-playground.js` })}</script>`;

function tag(name: string, attributes: Record<string, string>): string {
  const written = Object.entries(attributes).map(([key, value]) =>
    value === '' ? key : `${key}="${escapeAttribute(value)}"`,
  );
  return `<${[name, ...written].join(' ')}>`;
}

/** A script element has no escapes. A zero-width space keeps a caption from ending it. */
const inScript = (text: string): string => text.trim().replace(/<(?=\/script|!--)/gi, '<\u200b');
