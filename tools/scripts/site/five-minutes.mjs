// "Raft in five minutes": the Markdown in course/content/five-minutes, baked as any author's post would be.

import { readFileSync } from 'node:fs';
import MarkdownIt from 'markdown-it';
import { allImports } from '../build/flat-imports.mjs';
import { at } from '../build/paths.mjs';
import { fiveMinutesPath, forDevServer, LANGUAGE_TAGS, learnPath, pageHead, siteBar } from './page.mjs';
import { figureTool } from './site-figures.mjs';

/** @typedef {import('./page.mjs').Language} Language */

const LANGUAGES = /** @type {const} */ (['en', 'zh']);
const SCRIPT = 'raft-playground.js';
/** The baker adds no script to a page that loads one which the site already has. */
const SITE = {
  folder: 'learn',
  read: (/** @type {string} */ path) => (path === SCRIPT ? new Uint8Array() : undefined),
};

/** The heading and the first paragraph are also the link preview. @param {Language} language */
export function readFiveMinutes(language) {
  const markdown = readFileSync(at('course/content/five-minutes', `${language}.md`), 'utf8');
  const [heading = '', description = ''] = markdown.split(/[\r\n]+/);
  return { markdown, title: heading.replace('# ', ''), description };
}

/**
 * The Markdown links to the sources of lessons and pages, so that its links also work on a code host.
 *
 * @type {(link: string, language: Language) => string}
 */
const addressOnSite = (link, language) =>
  link
    .replace(/^\.\.\/lessons\/(.+)\.yaml$/, (_, lesson) => learnPath(lesson, language))
    .replace(/^\.\.\/\.\.\/\.\.\/www\/(index\.html)?/, './');

/** @type {(markdown: string, language: Language) => string} */
function render(markdown, language) {
  const renderer = new MarkdownIt();
  const normalizeLink = renderer.normalizeLink.bind(renderer);
  renderer.normalizeLink = (link) => normalizeLink(addressOnSite(link, language));
  return renderer.render(markdown);
}

/** The links in the article's only list are buttons. @param {string} html */
const withButtons = (html) =>
  html
    .replace('<li><a href', '<li><a class="button primary large" href')
    .replaceAll('<li><a href', '<li><a class="button large" href');

/** @type {(language: Language, styles: string, script: string, hints?: string[]) => string} */
function pageOf(language, styles, script, hints = []) {
  const { markdown, title, description } = readFiveMinutes(language);
  return `<!doctype html>
<html lang="${LANGUAGE_TAGS[language]}">
<head>
${pageHead({ root: './', path: fiveMinutesPath(language), language, title, description })}
<link rel="stylesheet" href="./${styles}" />
<script type="module" src="./${script}"></script>
${hints.map((name) => `<link rel="modulepreload" href="./${name}" />`).join('\n')}
</head>
<body>
${siteBar({ root: './', language, current: 'fiveMinutes' })}
<main>
<article>
${withButtons(render(markdown, language))}</article>
</main>
</body>
</html>
`;
}

/** @type {(language: Language, styles: string, hints: string[]) => Promise<import('../../../www/src/publish/bake/page/page.js').PagePlan>} */
async function planOf(language, styles, hints) {
  const { planPage } = await figureTool();
  /** @type {import('../../../www/src/publish/bake/page/page.js').PagePlan | undefined} */
  const plan = await planPage(fiveMinutesPath(language), Buffer.from(pageOf(language, styles, SCRIPT, hints)), SITE);
  const problem = plan?.notes.find(({ kind }) => kind !== 'engine');
  if (!plan || problem)
    throw new Error(`course/content/five-minutes/${language}.md: ${problem?.message ?? 'it has no figures'}`);
  return plan;
}

/** @type {import('vite').Plugin} */
export const fiveMinutesPages = {
  name: 'five-minutes-pages',
  generateBundle: {
    // The style sheet has its final name by then.
    order: 'post',
    async handler(_, bundle) {
      const styles =
        Object.values(bundle).find((file) => file.type === 'asset' && file.names.includes('five-minutes.css')) ??
        this.error('the bundle has no five-minutes.css');
      const { generatedFiles, SHEET, writePage } = await figureTool();
      const chunks = Object.fromEntries(
        Object.values(bundle).flatMap((file) => (file.type === 'chunk' ? [[file.fileName, file]] : [])),
      );
      // Modules run in the order of their tags, so the figures also wait for the imports of page.js.
      const hints = [...new Set(['page.js', SCRIPT].flatMap((script) => allImports(chunks, script)))];
      const plans = [];
      for (const language of LANGUAGES) {
        const plan = await planOf(language, styles.fileName, hints);
        plans.push(plan);
        // The recorded runs are small, so they go into the page.
        const source = writePage(plan, { hasEngine: true, generated: new Map() });
        this.emitFile({ type: 'asset', fileName: fiveMinutesPath(language), source });
      }
      const source = generatedFiles(plans).get(SHEET) ?? this.error('no figure of the article could be baked');
      this.emitFile({ type: 'asset', fileName: `${SITE.folder}/${SHEET}`, source });
    },
  },
  configureServer({ middlewares }) {
    for (const language of LANGUAGES)
      middlewares.use(`/${fiveMinutesPath(language)}`, (_, response) => {
        const html = pageOf(language, 'app/five-minutes.css', 'src/raft-playground.ts');
        response.writeHead(200, { 'Content-Type': 'text/html' }).end(forDevServer(html));
      });
  },
};
