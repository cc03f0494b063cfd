// Eleventy builds the manual into dist/docs/. docs/contributing/writing-docs.md describes the conventions.

import { appendFileSync, readFileSync } from 'node:fs';
import { posix } from 'node:path';
import { build } from 'vite';
import { at } from '../build/paths.mjs';
import { CSS_TARGET } from '../build/supported-browsers.mjs';
import { figureTool, withRecordings } from '../site/site-figures.mjs';
import { layout } from './layout.mjs';
import { checkLinks } from './links.mjs';
import { createMarkdown } from './markdown.mjs';
import { linkTo, manualPages } from './pages.mjs';
import { sectionsOf } from './sections.mjs';

/** @param {import('@11ty/eleventy/UserConfig').default} eleventy */
export default function configure(eleventy) {
  const pages = manualPages();
  const texts = pages.map(({ source }) => readFileSync(at(source), 'utf8'));
  /** @type {Set<string>} */
  const sizes = new Set();
  const markdown = createMarkdown(pages);
  checkLinks(new Map(pages.map(({ source }, index) => [source, markdown.render(texts[index], {})])));

  eleventy.setLibrary('md', markdown);
  eleventy.addTemplate('_includes/page.11ty.js', {
    render: (data) => withRecordings(layout({ ...data, pages }), sizes),
  });
  // Some pages lie outside docs/, so all are added by name.
  eleventy.ignores.add('docs/**/*.md');
  pages.forEach((entry, index) => {
    // A collection is sorted by date, which would otherwise be the moment at which each page was read.
    const data = { entry, date: new Date(index), permalink: entry.file, layout: 'page.11ty.js', tags: 'manual' };
    eleventy.addTemplate(`pages/${posix.basename(entry.file, '.html')}.md`, texts[index], data);
  });
  eleventy.addTemplate('search.11ty.js', {
    data: { permalink: 'search.json', eleventyImport: { collections: ['manual'] } },
    render: ({ collections }) => JSON.stringify(collections.manual.flatMap(searchEntries)),
  });
  eleventy.addPassthroughCopy('docs/**/*.{png,svg,jpg,webp}');
  eleventy.on('eleventy.before', bundleAssets);
  // The site's policy forbids inline styles, so the heights of the figures go into the manual's style sheet.
  eleventy.on('eleventy.after', async () => {
    const { sizeRules } = await figureTool();
    appendFileSync(at('dist/docs/docs.css'), sizeRules([...sizes].sort()).join('\n'));
  });
  return { dir: { input: 'docs', output: 'dist/docs' }, markdownTemplateEngine: false };
}

/** The guide answers most questions. @type {(page: import('./pages.mjs').ManualPage) => number} */
function searchWeight({ source, part }) {
  if (source === 'CHANGELOG.md' || part === 'Contributing') return 0.3;
  if (source.startsWith('docs/generated/') || source === 'docs/course/build-codes.md') return 0.5;
  return source.startsWith('docs/guide/') ? 1.5 : 1;
}

/** @returns {import('../../../www/docs/search.js').Section[]} */
const searchEntries = ({ data: { entry }, content }) =>
  // An index only lists other pages, so its sections would have all words of many questions.
  sectionsOf(entry.kind === 'index' ? '' : content).map(({ level, id, heading, text }) => ({
    url: level === 1 ? linkTo(entry) : `${linkTo(entry)}#${id}`,
    page: entry.title,
    heading,
    text,
    weight: searchWeight(entry),
  }));

const bundleAssets = () =>
  build({
    configFile: false,
    root: at('www/docs'),
    base: './',
    logLevel: 'warn',
    build: {
      outDir: at('dist/docs'),
      emptyOutDir: false,
      modulePreload: false,
      cssTarget: CSS_TARGET,
      rolldownOptions: {
        input: at('www/docs/docs.ts'),
        output: { entryFileNames: '[name].js', assetFileNames: '[name][extname]', chunkFileNames: '[name]-[hash].js' },
      },
    },
  });
