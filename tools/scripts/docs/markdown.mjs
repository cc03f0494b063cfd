// Markdown to HTML, with the heading ids of GitHub, so that one link works on a code host and on the site.

import { posix } from 'node:path';
import { slug } from 'github-slugger';
import hljs from 'highlight.js/lib/common';
import MarkdownIt from 'markdown-it';
import anchor from 'markdown-it-anchor';
import { linkTo } from './pages.mjs';

/** @typedef {import('./pages.mjs').ManualPage} ManualPage */

const FIGURE = { show: 'ring logs caption', rest: '' };
/** Its readers choose a story by its figure, so each figure comes before its source. */
const GALLERY = 'docs/guide/gallery.md';
const PICTURE_IN_HTML = /(?<=<(?:img|source)\b[^<>]*\ssrc(?:set)?=")[^"]*/g;

hljs.registerLanguage('raft', () => ({
  contains: [
    { scope: 'string', begin: /^\s*>.*/ },
    { scope: 'comment', begin: /(^|\s)#.*/ },
    { scope: 'keyword', begin: /^\s*[a-z]+/ },
    { scope: 'title', begin: /\bS\d+\b/ },
  ],
}));

/**
 * `render` needs the page in its environment: `{ entry: ManualPage }`.
 *
 * @param {ManualPage[]} pages
 */
export function createMarkdown(pages) {
  const markdown = new MarkdownIt({ html: true });
  const { escapeHtml } = markdown.utils;
  markdown.use(anchor, { slugify: slug, tabIndex: false, permalink: anchor.permalink.headerLink({ class: 'anchor' }) });
  markdown.core.ruler.push('site', ({ tokens, env }) => {
    for (const token of tokens) {
      if (env.entry) rewriteLinks(token.children ?? [token], env.entry.source, pages);
      // The site's policy forbids the `style` attribute, with which markdown-it aligns a column.
      const align = token.attrGet('style')?.replace('text-align:', '');
      if (align) token.attrs = [['class', `align-${align}`]];
    }
  });
  // What scrolls must be reachable by keyboard.
  markdown.renderer.rules.table_open = () => '<div class="table" tabindex="0"><table>\n';
  markdown.renderer.rules.table_close = () => '</table></div>\n';
  markdown.renderer.rules.fence = (tokens, index, _options, env) => {
    const { content, info } = tokens[index];
    const [language] = info.trim().split(/\s/);
    const code = hljs.getLanguage(language) ? hljs.highlight(content, { language }).value : escapeHtml(content);
    const block = `<pre tabindex="0"><code>${code}</code></pre>\n`;
    // A fragment of a story would play as another story.
    const isFragment = tokens[index - 1]?.content.startsWith('<!-- not run:');
    if (language !== 'raft' || isFragment) return block;
    // An attribute would win over the option line of the same name.
    const defaults = Object.entries(FIGURE).filter(([name]) => !new RegExp(`^${name}\\b`, 'm').test(content));
    const attributes = [...defaults, ['source', content]].map(([name, value]) => `${name}="${escapeHtml(value)}"`);
    const figure = `<raft-playground ${attributes.join(' ')} recorded></raft-playground>`;
    return `<div class="example">${env.entry?.source === GALLERY ? figure + block : block + figure}</div>\n`;
  };
  return markdown;
}

/** @param {import('markdown-it').Token[]} tokens @param {string} source @param {ManualPage[]} pages */
function rewriteLinks(tokens, source, pages) {
  const picture = (/** @type {string} */ link) => {
    const target = siteLink(link, source, pages);
    if (target === null)
      throw new Error(`${source}: the picture ${link} must be a PNG, SVG, JPG or WebP file in docs/`);
    return target;
  };
  for (const [index, token] of tokens.entries()) {
    if (token.type.startsWith('html_')) token.content = token.content.replace(PICTURE_IN_HTML, picture);
    if (token.type === 'image') token.attrSet('src', picture(token.attrGet('src') ?? ''));
    if (token.type !== 'link_open') continue;
    const target = siteLink(token.attrGet('href') ?? '', source, pages);
    if (target !== null) token.attrSet('href', target);
    else for (const tag of [token, tokens.slice(index).find(({ type }) => type === 'link_close')]) tag.hidden = true;
  }
}

/**
 * Where a link of the file `source` leads on the site. `null`: the site does not have its target.
 *
 * @param {string} link @param {string} source @param {ManualPage[]} pages
 */
function siteLink(link, source, pages) {
  if (/^([a-z][a-z\d+.-]*:|#|\/\/)/i.test(link)) return link;
  const [, path, hash] = /^([^#]*)(.*)$/.exec(link);
  const target = posix.join(posix.dirname(source), path);
  const page = pages.find((one) => one.source === target);
  if (page) return linkTo(page) + hash;
  if (/^www\/minimal\.(html|js)$/.test(target)) return `../${posix.basename(target)}`;
  if (/^scenarios\/[^/]+\.json$/.test(target)) return `../#scenario=${posix.basename(target, '.json')}`;
  // Of the other files in docs/, the site has only the pictures.
  return /^docs\/.*\.(png|svg|jpg|webp)$/.test(target) ? target.slice('docs/'.length) + hash : null;
}
