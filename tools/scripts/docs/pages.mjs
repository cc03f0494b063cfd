// The pages of the manual. The lists in docs/README.md give their order, groups, short titles and descriptions.

import { existsSync, readFileSync } from 'node:fs';
import { posix } from 'node:path';
import { listFolder } from '../build/folders.mjs';
import { at } from '../build/paths.mjs';

/**
 * @typedef {object} ManualPage
 * @property {string} source The Markdown file, relative to the repository's root.
 * @property {string} file Its name in dist/docs/.
 * @property {string} group Empty for the first page.
 * @property {'en' | 'zh'} language
 * @property {string} title
 * @property {string} description
 */

const INDEX = 'docs/README.md';

/** The address of a page, relative to any other. Some hosts redirect `index.html` to `docs` without a slash. @param {ManualPage} page */
export const linkTo = ({ file }) => (file === 'index.html' ? './' : file);

/** @returns {ManualPage[]} */
export function manualPages() {
  const description = 'How to use, embed, script and test the Raft playground.';
  /** @type {ManualPage[]} */
  const pages = [{ source: INDEX, file: 'index.html', group: '', language: 'en', title: 'Manual', description }];
  /** @param {string} source @param {string} group @param {string} title @param {string} description */
  const add = (source, group, title, description) => {
    const file = `${posix.basename(source, '.md').toLowerCase()}.html`;
    if (!existsSync(at(source))) throw new Error(`${INDEX} lists ${source}, which does not exist`);
    if (pages.some((page) => page.file === file)) throw new Error(`${INDEX} lists two pages named ${file}`);
    const language = source.endsWith('.zh.md') ? 'zh' : 'en';
    pages.push({
      source,
      file,
      group,
      language,
      title: title.replaceAll('`', ''),
      description: description.replaceAll('`', ''),
    });
  };
  let group = '';
  for (const line of readFileSync(at(INDEX), 'utf8').split(/\r?\n/)) {
    group = /^## (.*)/.exec(line)?.[1] ?? group;
    const [, title, path, about] = /^- \[(.+?)\]\(([^:)]+\.md)\): (.*)/.exec(line) ?? [];
    if (path) add(posix.join('docs', path), group, title, `${title}: ${about}`);
  }
  for (const name of listFolder(at('docs'))) {
    const source = `docs/${name}`;
    if (!name.endsWith('.md') || pages.some((page) => page.source === source)) continue;
    const title = /^# (.*)/m.exec(readFileSync(at(source), 'utf8'))?.[1] ?? name;
    add(source, 'More', title, title);
  }
  return pages;
}
