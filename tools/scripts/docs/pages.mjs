// The pages of the manual. The lists in docs/README.md give their order, parts, short titles and descriptions.

import { existsSync, readFileSync } from 'node:fs';
import { posix, sep } from 'node:path';
import { listFolder } from '../build/folders.mjs';
import { at } from '../build/paths.mjs';

/**
 * @typedef {object} ManualPage
 * @property {string} source The Markdown file, relative to the repository's root.
 * @property {string} file Its name in dist/docs/.
 * @property {string} part The `##` heading above it. Empty for the first page.
 * @property {string} group The `###` heading above it, if its part has one there.
 * @property {'en' | 'zh'} language
 * @property {string} title
 * @property {string} description
 */

const INDEX = 'docs/README.md';

/** The address of a page, relative to any other. Some hosts redirect `index.html` to `docs` without a slash. @param {ManualPage} page */
export const linkTo = ({ file }) => (file === 'index.html' ? './' : file);

/** A page's name on the site, which does not depend on its folder. @param {string} source */
const fileOf = (source) => (source === INDEX ? 'index.html' : `${posix.basename(source, '.md').toLowerCase()}.html`);

/** The Markdown files in docs/ and its folders. */
export const markdownFiles = () =>
  listFolder(at('docs'), { recursive: true })
    .filter((name) => name.endsWith('.md'))
    .map((name) => `docs/${name.replaceAll(sep, '/')}`);

/** @returns {ManualPage[]} */
export const manualPages = () => listedPages(readFileSync(at(INDEX), 'utf8'), markdownFiles());

/**
 * Throws unless the index lists each file once, and no two pages have one name.
 *
 * @param {string} index The text of docs/README.md.
 * @param {string[]} files The Markdown files of docs/.
 * @returns {ManualPage[]}
 */
export function listedPages(index, files) {
  const description = 'How to use, embed, script and test the Raft playground.';
  let [part, group] = ['', ''];
  /** @type {ManualPage[]} */
  const pages = [{ source: INDEX, file: fileOf(INDEX), part, group, language: 'en', title: 'Manual', description }];
  for (const line of index.split(/\r?\n/)) {
    if (line.startsWith('## ')) [part, group] = [line.slice('## '.length), ''];
    if (line.startsWith('### ')) group = line.slice('### '.length);
    const [, title, path, about] = /^- \[(.+?)\]\(([^:)]+\.md)\): (.*)/.exec(line.replaceAll('`', '')) ?? [];
    if (!path) continue;
    const source = posix.join('docs', path);
    const isInDocs = source.startsWith('docs/');
    if (!(isInDocs ? files.includes(source) : existsSync(at(source))))
      throw new Error(`${INDEX} lists ${source}, which does not exist`);
    const language = source.endsWith('.zh.md') ? 'zh' : 'en';
    pages.push({ source, file: fileOf(source), part, group, language, title, description: `${title}: ${about}` });
  }
  const unlisted = files.filter((file) => !pages.some(({ source }) => source === file));
  checkNames([...pages.map(({ source }) => source), ...unlisted]);
  if (unlisted.length > 0) throw new Error(`${INDEX} does not list ${unlisted.join(', ')}`);
  return pages;
}

/** @param {string[]} sources */
function checkNames(sources) {
  const names = sources.map(fileOf);
  for (const [index, name] of names.entries()) {
    const first = names.indexOf(name);
    if (first < index) throw new Error(`two pages are named ${name}: ${sources[first]} and ${sources[index]}`);
  }
}
