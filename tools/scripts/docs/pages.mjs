// The pages of the manual. docs/README.md and the indexes that it lists give their order, parts, short titles and descriptions.

import { existsSync, readFileSync } from 'node:fs';
import { posix, sep } from 'node:path';
import { listFolder } from '../build/folders.mjs';
import { at } from '../build/paths.mjs';

/**
 * @typedef {object} ManualPage
 * @property {string} source The Markdown file, relative to the repository's root.
 * @property {string} file Its name in dist/docs/.
 * @property {string} part The `##` heading above it on the front page, or the title of its index. Empty for the front page.
 * @property {'index' | 'item' | 'reference'} kind An index only lists other pages, each as an item of a list or in a row of references.
 * @property {'en' | 'zh'} language
 * @property {string} title
 * @property {string} description
 */

const FRONT_PAGE = 'docs/README.md';
const INDEX_FOLDER = 'docs/indexes/';

/** `- [Title](path.md): description` */
const ITEM = /^- \[(.+?)\]\(([^:)]+\.md)\): (.*)/;
/** `[Title](path.md "description")` */
const REFERENCE = /^\[(.+?)\]\(([^:)]+\.md) "(.*)"\)/;

/** The address of a page, relative to any other. Some hosts redirect `index.html` to `docs` without a slash. @param {ManualPage} page */
export const linkTo = ({ file }) => (file === 'index.html' ? './' : file);

/** A page's name on the site, which does not depend on its folder. @param {string} source */
const fileOf = (source) =>
  source === FRONT_PAGE ? 'index.html' : `${posix.basename(source, '.md').toLowerCase()}.html`;

/** The Markdown files in docs/ and its folders. */
export const markdownFiles = () =>
  listFolder(at('docs'), { recursive: true })
    .filter((name) => name.endsWith('.md'))
    .map((name) => `docs/${name.replaceAll(sep, '/')}`);

/** @returns {ManualPage[]} */
export const manualPages = () => listedPages((source) => readFileSync(at(source), 'utf8'), markdownFiles());

/**
 * Throws unless each file is listed once, and no two pages have one name.
 *
 * @param {(source: string) => string} read Gives the text of the front page or of an index.
 * @param {string[]} files The Markdown files of docs/.
 * @returns {ManualPage[]}
 */
export function listedPages(read, files) {
  const description = 'How to use, embed, script and test the Raft playground.';
  /** @type {ManualPage[]} */
  const pages = [pageOf(FRONT_PAGE, { part: '', kind: 'index', title: 'Manual', description })];

  /** @param {string} index @param {string} part */
  function addPagesOf(index, part) {
    for (const line of read(index).replaceAll('`', '').split(/\r?\n/)) {
      if (line.startsWith('## ')) part = line.slice('## '.length);
      const [, title = '', path, about] = ITEM.exec(line) ?? REFERENCE.exec(line) ?? [];
      if (!path) continue;
      const source = posix.join(posix.dirname(index), path);
      if (!(source.startsWith('docs/') ? files.includes(source) : existsSync(at(source))))
        throw new Error(`${index} lists ${source}, which does not exist`);
      const listing = { title, description: `${title}: ${about}` };
      if (index === FRONT_PAGE && source.startsWith(INDEX_FOLDER)) {
        pages.push(pageOf(source, { ...listing, part: title, kind: 'index' }));
        addPagesOf(source, title);
      } else pages.push(pageOf(source, { ...listing, part, kind: ITEM.test(line) ? 'item' : 'reference' }));
    }
  }
  addPagesOf(FRONT_PAGE, '');

  const unlisted = files.filter((file) => !pages.some(({ source }) => source === file));
  checkNames([...pages.map(({ source }) => source), ...unlisted]);
  if (unlisted.length > 0) throw new Error(`neither ${FRONT_PAGE} nor an index lists ${unlisted.join(', ')}`);
  return pages;
}

/** @type {(source: string, listing: Omit<ManualPage, 'source' | 'file' | 'language'>) => ManualPage} */
const pageOf = (source, listing) => ({
  source,
  file: fileOf(source),
  language: source.endsWith('.zh.md') ? 'zh' : 'en',
  ...listing,
});

/** @param {string[]} sources */
function checkNames(sources) {
  const names = sources.map(fileOf);
  for (const [index, name] of names.entries()) {
    const first = names.indexOf(name);
    if (first < index) throw new Error(`two pages are named ${name}: ${sources[first]} and ${sources[index]}`);
  }
}
