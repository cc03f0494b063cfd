// The links, anchors and code blocks of a Markdown file, for the checks and tests of the docs.

import { readFileSync } from 'node:fs';
import { at } from '../build/paths.mjs';
import { createMarkdown } from './markdown.mjs';
import { markdownFiles } from './pages.mjs';

/**
 * @typedef {object} Block
 * @property {string} language
 * @property {string} code
 * @property {string} where The file and the line: `docs/reference/cli.md:12`.
 * @property {boolean} runs `false` after a `<!-- not run: REASON -->` line.
 */

const markdown = createMarkdown([]);

/** The files whose examples are tested. */
export const EXAMPLE_FILES = ['README.md', ...markdownFiles()];

/** @param {string} file @returns {Block[]} */
export function blocksOf(file) {
  const text = readFileSync(at(file), 'utf8');
  const lines = text.split('\n');
  return markdown
    .parse(text, {})
    .filter(({ type }) => type === 'fence')
    .map(({ info, content, map: [line] }) => ({
      language: info.trim().split(/\s/)[0],
      code: content,
      where: `${file}:${line + 1}`,
      runs: !lines.slice(Math.max(0, line - 2), line).some((above) => /^\s*<!-- not run: \S.* -->/.test(above)),
    }));
}

/** A Markdown file as a code host renders it. @param {string} file */
export const htmlOf = (file) => markdown.render(readFileSync(at(file), 'utf8'));

/**
 * The relative links of an HTML text, and the ids that links can point to.
 *
 * @param {string} html
 * @returns {{ links: { path: string, hash: string }[], ids: Set<string> }}
 */
export function linksOf(html) {
  const values = (/** @type {string} */ names) =>
    [...html.matchAll(/<[a-z][^>]*>/g)].flatMap(([tag]) =>
      [...tag.matchAll(new RegExp(`\\s(?:${names})="([^"]*)"`, 'g'))].map(([, value]) => value),
    );
  const links = values('href|src|srcset')
    // A hash with a colon is a run (`#v1:…`) or drives a figure (`#raft:3`).
    .filter((link) => !/^([a-z][a-z\d+.-]*:|\/\/|#.*:)/i.test(link))
    .map((link) => decodeURI(link).split('#'))
    .map(([path, hash = '']) => ({ path, hash }));
  return { links, ids: new Set(values('id')) };
}
