// The markup of the landing page. index.html holds it once for each language, and its styles show one of them.

import { readCurriculum, readHeading } from './course.mjs';
import { STRINGS } from './landing-strings.mjs';
import { escapeHtml, fiveMinutesPath, LANGUAGE_TAGS, learnPath } from './page.mjs';
import { readPath } from './path.mjs';
import { landingPicture } from './site-figures.mjs';

/** @typedef {import('./course.mjs').Language} Language */

/** `poster` is HTML. @param {Language} language @param {string} poster */
export function landingPage(language, poster) {
  const t = STRINGS[language];
  const { core, chapters } = readCurriculum();
  const path = readPath();
  const first = learnPath(core[0], language);
  /** @type {(stop: import('./path.mjs').Stop) => string} */
  const stopLink = ({ kind, id, title }) =>
    kind === 'lesson'
      ? lessonLink(id, language)
      : `<li><a href="challenges.html#challenge=${id}" data-puzzle="${id}"><b>${escapeHtml(title[language])}</b><i>: </i><span>${t.puzzle}</span></a></li>`;
  /** @type {(chapter: import('./course.mjs').Chapter) => string} */
  const topic = (chapter) => {
    const others = chapter.lessons.filter((id) => !core.includes(id));
    return `<details><summary>${escapeHtml(chapter[language])} <small>${t.lessonCount(others.length)}</small></summary><ul>
${others.map((id) => lessonLink(id, language)).join('\n')}
</ul></details>`;
  };
  return `<div class="landing" lang="${LANGUAGE_TAGS[language]}">
<section class="hero">
<h2>${t.headline}</h2>
<p class="intro">${t.intro} <strong>${t.challenge}</strong></p>
<div class="demo">
<div class="live">${poster}<noscript><img src="${landingPicture(language)}" alt="${t.picture}" /><p class="note">${t.noScript}</p></noscript></div>
<button type="button" class="show-logs" aria-pressed="false">${t.logs}</button>
</div>
<p class="prompt"><a class="why" href="${fiveMinutesPath(language)}"><span hidden>${t.why}</span> ${t.fiveMinutes}</a></p>
<p class="actions"><a class="start" href="${first}" data-start="${t.start}" data-resume="${t.resume}">${t.start}</a>
<a class="sandbox" href="#sandbox" data-layout="sandbox">${t.sandbox}</a></p>
<p class="note">${t.how} ${t.note}</p>
</section>
<section class="core">
<h2>${t.core}</h2>
<p class="note">${t.coreNote(core.length, path.length - core.length)}</p>
<p class="progress"><progress max="${path.length}" value="0" aria-label="${t.core}"></progress><b>0 / ${path.length}</b> <span>${t.finished}</span></p>
<ol>
${path.map(stopLink).join('\n')}
</ol>
</section>
<section class="chapters">
<h2>${t.chapters}</h2>
<p class="note">${t.chaptersNote}</p>
${chapters.map(topic).join('\n')}
</section>
<nav aria-label="${t.more}">
<a href="challenges.html">${t.challenges}</a>
<a href="${learnPath('glossary', language)}">${t.glossary}</a>
<a href="blog-post.html">${t.article}</a>
<a href="tabs.html">${t.tabs}</a>
</nav>
</div>`;
}

/** A title is "topic: question". @param {string} id @param {Language} language */
function lessonLink(id, language) {
  const title = escapeHtml(readHeading(id).title[language]);
  const [, topic = title, colon = '', question = ''] = /^(.+?)(: |：)(.+)$/.exec(title) ?? [];
  return `<li><a href="${learnPath(id, language)}" data-lesson="${id}"><b>${topic}</b><i>${colon}</i><span>${question}</span></a></li>`;
}
