// The HTML around a page of the manual.

import { escapeHtml, pageHead, siteBar } from '../site/page.mjs';
import { linkTo } from './pages.mjs';
import { sectionsOf } from './sections.mjs';

/** @typedef {import('./pages.mjs').ManualPage} ManualPage */

/** The sidebar opens the other parts only on their own pages. */
const OPEN_PART = 'Start';

/** @param {{ entry: ManualPage, pages: ManualPage[], content: string }} data */
export function layout({ entry, pages, content }) {
  const title = `${entry.title} · Raft playground`;
  return `<!doctype html>
<html lang="${entry.language}">
<head>
${pageHead({ root: '../', path: `docs/${entry.file}`, title, description: entry.description, language: entry.language })}
<link rel="stylesheet" href="docs.css" />
<script type="module" src="docs.js"></script>
${figureTags(content)}
</head>
<body>
<a class="skip" lang="en" href="#content">Skip to the content</a>
${siteBar({ root: '../', language: entry.language, current: 'docs' })}
<div class="manual">
<nav class="sidebar" lang="en" aria-label="Manual">
<button type="button" id="open-pages" popovertarget="pages">Pages</button>
<button type="button" id="open-search" aria-keyshortcuts="/">Search <kbd aria-hidden="true">/</kbd></button>
<div id="pages" popover>${navigation(entry, pages)}</div>
</nav>
<main id="content"${entry.kind === 'index' ? ' class="index"' : ''}>
${content}
</main>
${tableOfContents(content, entry.language === 'zh' ? '本页目录' : 'On this page')}
</div>
<dialog id="search-dialog" lang="en" aria-label="Search the manual">
<div class="search-bar">
<input type="search" aria-label="Search the manual" placeholder="Search the manual" autocomplete="off" autocapitalize="off" spellcheck="false" />
<button type="button" class="ghost">Close</button>
</div>
<p role="status"></p>
<ol></ol>
</dialog>
</body>
</html>
`;
}

/** Only a page with a figure loads the element. @param {string} content */
function figureTags(content) {
  const tags = [];
  if (content.includes('<raft-playground')) {
    tags.push('<link rel="stylesheet" href="../raft-playground.css" />');
    tags.push('<script type="module" src="../raft-playground.js"></script>');
  }
  if (content.includes('<raft-contrast')) tags.push('<script type="module" src="../raft-contrast.js"></script>');
  return tags.join('\n');
}

/** @param {ManualPage} current @param {ManualPage[]} pages */
function navigation(current, pages) {
  const link = (/** @type {ManualPage} */ page) => {
    // An index has the title of its part, which stands right above it.
    const title = page.kind === 'index' && page.part ? 'Overview' : page.title;
    return `<li><a href="${linkTo(page)}" lang="${page.language}"${page.file === current.file ? ' aria-current="page"' : ''}>${escapeHtml(title)}</a></li>`;
  };
  const list = (/** @type {ManualPage[]} */ members) => `<ul>${members.map(link).join('')}</ul>`;
  return [...new Set(pages.map(({ part }) => part))]
    .map((part) => {
      const members = pages.filter((page) => page.part === part);
      const references = members.filter(({ kind }) => kind === 'reference');
      const lists =
        list(members.filter(({ kind }) => kind !== 'reference')) +
        (references.length > 0 ? `<p>Reference</p>${list(references)}` : '');
      const open = part === OPEN_PART || part === current.part ? ' open' : '';
      return part ? `<details${open}><summary>${escapeHtml(part)}</summary>${lists}</details>` : lists;
    })
    .join('\n');
}

/** @param {string} content @param {string} title */
function tableOfContents(content, title) {
  const items = sectionsOf(content)
    .filter(({ level }) => level > 1)
    .map(({ level, id, heading }) => `<li class="level-${level}"><a href="#${id}">${escapeHtml(heading)}</a></li>`);
  if (items.length < 2) return '';
  return `<nav class="contents" aria-label="${title}"><p>${title}</p><ul>${items.join('')}</ul></nav>`;
}
