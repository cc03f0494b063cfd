// The markup of the landing page. index.html holds it once for each language, and its styles show one of them.

import { readCurriculum, readHeading } from './course.mjs';
import { escapeHtml, LANGUAGE_TAGS, learnPath } from './page.mjs';

/** @typedef {import('./course.mjs').Language} Language */

const STRINGS = {
  en: {
    headline: 'Learn Raft by breaking it',
    intro:
      'Raft lets several servers act as one that does not lose your data. They elect a leader and copy its log, so the service keeps running as long as a majority of them can talk to each other.',
    start: 'Start learning',
    resume: 'Continue learning',
    sandbox: 'Open the Sandbox',
    note: 'Each lesson answers one question with a real Raft cluster that runs in your browser.',
    noScript: 'The live cluster needs JavaScript and WebAssembly. You can read the lessons without them.',
    core: 'Start with the core path',
    coreNote: 'Twelve short lessons, from a single server to membership changes.',
    finished: 'finished',
    chapters: 'All lessons',
    chaptersNote: 'Pick the question that you came with.',
    more: 'More',
    glossary: 'Glossary',
    article: 'An article with live figures',
    tabs: 'One Raft node per browser tab',
  },
  zh: {
    headline: '动手制造故障，学懂 Raft',
    intro:
      'Raft 让多个节点像一台不丢数据的机器那样对外服务。它们选出一个 Leader 并复制它的日志，只要多数派还能互相通信，服务就不会停。',
    start: '开始第一课',
    resume: '继续学习',
    sandbox: '打开沙盒',
    note: '每节课回答一个问题，演示用的是在浏览器里真实运行的 Raft 集群。',
    noScript: '运行集群需要 JavaScript 和 WebAssembly，课程文字可以直接阅读。',
    core: '入门路线',
    coreNote: '十二节短课，从单个节点讲到成员变更。',
    finished: '已完成',
    chapters: '全部课程',
    chaptersNote: '带着问题来的话，可以直接挑一节。',
    more: '更多',
    glossary: '术语表',
    article: '带交互图的示例文章（英文）',
    tabs: '每个标签页一个 Raft 节点（英文）',
  },
};

/** @param {Language} language */
export function landingPage(language) {
  const t = STRINGS[language];
  const { core, chapters } = readCurriculum();
  const lessons = (/** @type {string[]} */ ids) => ids.map((id) => lessonLink(id, language)).join('\n');
  return `<div class="landing" lang="${LANGUAGE_TAGS[language]}">
<section class="hero">
<div>
<h2>${t.headline}</h2>
<p class="intro">${t.intro}</p>
<p class="actions"><a class="start" href="${learnPath(core[0], language)}" data-start="${t.start}" data-resume="${t.resume}">${t.start}</a>
<a href="#sandbox" data-layout="sandbox">${t.sandbox}</a></p>
<p class="note">${t.note}</p>
</div>
<div class="live"><noscript><p class="fallback">${t.noScript}</p></noscript></div>
</section>
<section class="core">
<h2>${t.core}</h2>
<p class="note">${t.coreNote} <span class="progress" hidden><b></b> <span>${t.finished}</span></span></p>
<ol>
${lessons(core)}
</ol>
</section>
<section class="chapters">
<h2>${t.chapters}</h2>
<p class="note">${t.chaptersNote}</p>
${chapters.map((chapter) => `<div><h3>${escapeHtml(chapter[language])}</h3><ul>\n${lessons(chapter.lessons)}\n</ul></div>`).join('\n')}
</section>
<nav aria-label="${t.more}">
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
