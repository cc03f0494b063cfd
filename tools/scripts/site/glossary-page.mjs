// The glossary page in one language.

import { readGlossary, readHeading } from './course.mjs';
import { escapeHtml, LANGUAGE_TAGS, learnPath, pageHead, siteBar } from './page.mjs';

const STRINGS = {
  en: {
    title: 'Glossary',
    site: 'Raft playground',
    description: 'The terms of Raft in plain words, each with the lesson that shows it in a running cluster.',
    skip: 'Skip to the content',
    lesson: 'Lesson',
  },
  zh: {
    title: '术语表',
    site: 'Raft 演示台',
    description: 'Raft 常用术语的简明解释，附英文原名和对应的课程。',
    skip: '跳到正文',
    lesson: '课程',
  },
};

/** @param {import('./course.mjs').Language} language */
export function glossaryPage(language) {
  const t = STRINGS[language];
  const path = learnPath('glossary', language);
  const root = '../'.repeat(path.split('/').length - 1);
  const collator = new Intl.Collator(language);
  const terms = readGlossary().sort((a, b) => collator.compare(a[language].term, b[language].term));
  const entry = (/** @type {import('./course.mjs').Term} */ { id, lesson, en, [language]: { term, text } }) => {
    const isTranslated = term.toLowerCase() !== en.term.toLowerCase();
    return `<div id="${id}">
<dt>${escapeHtml(term)}${isTranslated ? ` <small lang="en">${escapeHtml(en.term)}</small>` : ''}</dt>
<dd>${escapeHtml(text)} <a href="${lesson}.html">${t.lesson} · ${escapeHtml(readHeading(lesson).title[language])}</a></dd>
</div>`;
  };
  return `<!doctype html>
<html lang="${LANGUAGE_TAGS[language]}">
<head>
${pageHead({ root, path, language, title: `${t.title} · ${t.site}`, description: t.description })}
</head>
<body>
<a class="skip" href="#content">${t.skip}</a>
${siteBar({ root, language, current: 'glossary' })}
<main id="content" class="glossary">
<h1>${t.title}</h1>
<p>${t.description}</p>
<dl>
${terms.map(entry).join('\n')}
</dl>
</main>
</body>
</html>
`;
}
