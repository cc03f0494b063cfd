// The markup of the landing page. index.html holds it once for each language, and its styles show one of them.

import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { BAR_STRINGS } from '../../../www/app/bar-strings.mjs';
import { PAPER } from '../../../www/src/scenario/lessons/citations.js';
import { at } from '../build/paths.mjs';
import { readCurriculum, readHeading, splitTitle } from './course.mjs';
import { icon } from './icons.mjs';
import { chapterImages, postImages } from './landing-pictures.mjs';
import { highlightRust, REFUSAL, readBreakpoint } from './landing-rust.mjs';
import { postText, STRINGS } from './landing-strings.mjs';
import { escapeHtml, fiveMinutesPath, LANGUAGE_TAGS, learnPath } from './page.mjs';
import { readCourse } from './path.mjs';
import { figureTool, landingPicture } from './site-figures.mjs';

/** @typedef {import('./course.mjs').Language} Language */

/**
 * During development the page does not wait for the engine, so it has no poster, and links to the start of the debugged run.
 *
 * @param {Language} language
 * @param {boolean} isBuild
 */
export async function landingPage(language, isBuild) {
  const tool = isBuild ? await figureTool() : null;
  const run = (await tool?.refusalLink(REFUSAL.scenario)) ?? `#scenario=${REFUSAL.scenario}`;
  const sections = {
    course: course(language),
    embed: embedding(language),
    debug:
      useHead(STRINGS[language].debug, 'devtools', `${run}&amp;sandbox/algorithm`) + debuggerWindow(language, isBuild),
    host: hosting(language),
    lessons: allLessons(language),
  };
  // landing.ts moves the ids to the copy that is shown.
  const html = Object.entries(sections).map(
    ([name, content]) => `<section class="${name}"${language === 'en' ? ` id="${name}"` : ''}>\n${content}\n</section>`,
  );
  return `<div class="landing" lang="${LANGUAGE_TAGS[language]}">
${hero(language, (await tool?.landingPoster(language)) ?? '')}
${html.join('\n')}
${footer(language)}
</div>`;
}

/** @type {(title: string, note: string, actions: string) => string} */
const head = (title, note, actions) =>
  `<div class="head"><div><h2>${title}</h2><p class="note">${note}</p></div><p class="actions">${actions}</p></div>`;

/** @type {(t: Record<'title' | 'note' | 'manual' | 'action', string>, manualPage: string, href: string) => string} */
const useHead = (t, manualPage, href) =>
  head(
    t.title,
    t.note,
    `<a class="button large ghost" href="docs/${manualPage}.html">${t.manual}</a><a class="button large" href="${href}">${t.action}${icon('go')}</a>`,
  );

/** @param {Language} language @param {string} poster */
function hero(language, poster) {
  const t = STRINGS[language];
  const uses = /** @type {const} */ (['embed', 'debug', 'host']);
  return `<section class="hero">
<h2>${t.headline}</h2>
<p class="intro">${t.intro} <strong>${t.challenge}</strong></p>
<div class="demo">
<div class="live">${poster}<noscript><img src="${landingPicture(language)}" alt="${t.picture}" /><p class="note">${t.noScript}</p></noscript></div>
<button type="button" class="show-logs ghost" aria-pressed="false">${t.logs}</button>
</div>
<p class="actions"><a class="why button large primary" href="${fiveMinutesPath(language)}"><span hidden>${t.why}</span> ${t.fiveMinutes}</a>
<a class="sandbox button large" href="#resume" data-layout="sandbox">${t.sandbox}</a></p>
<p class="real">${t.real}</p>
<p class="uses">${uses.map((name) => `<a href="#${name}">${icon(name)}${t[name].link}</a>`).join('')}</p>
</section>`;
}

/** @param {string} id @param {Language} language @param {string} mark */
function lessonLink(id, language, mark = '') {
  const { name, question } = splitTitle(readHeading(id).title[language]);
  return `<li><a href="${learnPath(id, language)}" data-lesson="${id}" title="${escapeHtml(question)}">${mark}${escapeHtml(name)}</a></li>`;
}

/** @param {Language} language */
function course(language) {
  const t = STRINGS[language].course;
  const { core } = readCurriculum();
  const chapters = readCourse();
  const total = chapters.flatMap(({ stops }) => stops).length;
  /** @param {import('./path.mjs').Stop} stop */
  const link = ({ kind, id, title }) => {
    const mark = icon(kind, 'next', 'finished');
    return kind === 'lesson'
      ? lessonLink(id, language, mark)
      : `<li><a href="challenges.html#challenge=${id}" data-puzzle="${id}" title="${t.puzzle}">${mark}${escapeHtml(title[language])}</a></li>`;
  };
  const items = chapters.map(
    ({ number, title, stops }) => `<li><div class="tile">${chapterImages(number)}</div>
<h3><small>${t.chapter(number)}</small> ${escapeHtml(title[language])}</h3>
<ol>${stops.map(link).join('\n')}</ol></li>`,
  );
  const key = `<span>${icon('lesson')} ${t.lessons(core.length)}</span> <span>${icon('puzzle')} ${t.puzzles(total - core.length)}</span>`;
  const actions = `<span class="progress" data-finished="${t.finished}" hidden>${t.progress('<span>0</span>', total)}</span>
<a class="start button large primary" href="${learnPath(core[0] ?? '', language)}" data-start="${t.start}" data-resume="${t.resume}"><span>${t.start}</span>${icon('go')}</a>`;
  return `${head(t.title, key, actions)}\n<ol class="chapters">${items.join('\n')}</ol>`;
}

/** @param {Language} language */
function embedding(language) {
  const t = STRINGS[language].embed;
  const script = postText(language);
  const editor = `embed-builder.html#${new URLSearchParams({ script })}`;
  const code = script.replace(
    /^(\w+)|^>.*/gm,
    (token, keyword) => `<span class="${keyword ? 'keyword' : 'name'}">${escapeHtml(token)}</span>`,
  );
  return `${useHead(t, 'first-figure', editor)}
<div class="window">
<div><p class="label">post.md</p><pre translate="no"><span class="comment">\`\`\`raft</span>\n${code}<span class="comment">\`\`\`</span></pre></div>
<figure><p class="label">${t.result}</p><a href="${editor}">${postImages(language, t.picture)}</a><figcaption>${t.caption}</figcaption></figure>
</div>`;
}

/** @param {Language} language @param {boolean} isBuild */
function debuggerWindow(language, isBuild) {
  const t = STRINGS[language].debug;
  /** @type {import('./landing-rust.mjs').Breakpoint} */
  let breakpoint;
  try {
    breakpoint = readBreakpoint();
  } catch (error) {
    // With `npm run dev`, a learner may have edited these lines away.
    if (isBuild) throw error;
    return '';
  }
  const { file, line, excerpt, stack } = breakpoint;
  const code = excerpt.map(
    ({ number, text }) =>
      `<span data-line="${number}"${number === line ? ' class="stop"' : ''}>${highlightRust(text)}</span>`,
  );
  /** @type {(name: 'variables' | 'stack', rows: unknown[][]) => string} */
  const list = (name, rows) =>
    `<div class="${name}"><h3>${t[name]}</h3><dl translate="no">${rows.map(([key, value]) => `<dt>${key}</dt><dd>${value}</dd>`).join('')}</dl></div>`;
  const frames = stack.map((frame) => [frame.name, `${basename(frame.file)}:${frame.line}`]);
  return `<figure class="window">
<div translate="no"><p class="label">${file}</p><pre>${code.join('')}</pre></div>
<div><p class="label paused">${icon('pause')}${t.paused(line)}</p>${list('variables', Object.entries(REFUSAL.values))}${list('stack', frames)}</div>
<figcaption>${t.caption(REFUSAL)}</figcaption>
</figure>`;
}

/** @param {Language} language */
function hosting(language) {
  const t = STRINGS[language].host;
  const command = `<code class="window">npm run build <span class="comment"># ${t.comment}</span></code>`;
  return head(t.title, `${t.note} <a href="docs/hosting.html">${t.manual}</a>`, command);
}

/** A wide page shows each topic's heading, and a narrow one its summary. @param {Language} language */
function allLessons(language) {
  const t = STRINGS[language].lessons;
  const { chapters } = readCurriculum();
  const topics = chapters.map(({ lessons, [language]: name }) => {
    const title = `${escapeHtml(name)} <small>${lessons.length}</small>`;
    return `<div><h3>${title}</h3><details><summary>${title}${icon('down')}</summary><ul>
${lessons.map((id) => lessonLink(id, language)).join('\n')}
</ul></details></div>`;
  });
  const search = `<button type="button" class="ask large">${icon('search')}${t.search}</button>`;
  return `${head(t.title(chapters.flatMap(({ lessons }) => lessons).length), t.note, search)}
<div class="topics">${topics.join('\n')}</div>`;
}

/** @param {Language} language */
function footer(language) {
  const t = { ...BAR_STRINGS[language], ...STRINGS[language].footer };
  const { version } = JSON.parse(readFileSync(at('package.json'), 'utf8'));
  const columns = {
    [t.learn]: {
      [fiveMinutesPath(language)]: t.fiveMinutes,
      'challenges.html': t.challenges,
      [learnPath('glossary', language)]: t.glossary,
      [PAPER]: t.paper,
    },
    [t.experiment]: { '#resume': t.sandbox, '#resume&amp;lab': t.lab, 'build.html': t.build, 'tabs.html': t.tabs },
    [t.use]: {
      'embed-builder.html': t.embed,
      'blog-post.html': t.article,
      'docs/devtools.html': t.debugging,
      'docs/': t.docs,
    },
  };
  /** @type {(link: [string, string]) => string} */
  const link = ([href, text]) =>
    `<a href="${href}"${href.startsWith('#') ? ` data-layout="${href.endsWith('lab') ? 'lab' : 'sandbox'}"` : ''}>${text}</a>`;
  const lists = Object.entries(columns).map(
    ([title, links]) => `<nav aria-label="${title}"><b>${title}</b>${Object.entries(links).map(link).join('')}</nav>`,
  );
  return `<footer>
<div><b><img src="icon.svg" width="20" height="20" loading="lazy" alt="" /> ${t.brand}</b><p>${t.version(version)}<br />${t.privacy}</p></div>
${lists.join('\n')}
</footer>`;
}
