// The briefs of course/content/briefs/ for the Build page. `import briefs from 'build-briefs'` has them as lit templates, with the
// rules and the lessons that a brief or a failure can name.

import { readFileSync } from 'node:fs';
import hljs from 'highlight.js/lib/core';
import javascript from 'highlight.js/lib/languages/javascript';
import MarkdownIt, { type MarkdownIt as Markdown } from 'markdown-it';
import type { Plugin } from 'vite';
import { ALGORITHM_RULES } from '../../../www/src/analysis/algorithm/rules.js';
import { ruleSentences as english } from '../../../www/src/i18n/en/features/algorithm-rules.js';
import type { Language } from '../../../www/src/i18n/index.js';
import { ruleSentences as chinese } from '../../../www/src/i18n/zh/features/algorithm-rules.js';
import { at } from '../build/paths.mjs';
import { readCurriculum, readHeading } from './course.mjs';
import { parseYaml } from './lesson-files.mjs';
import { learnPath } from './page.mjs';

type Text = Record<Language, string>;
type BriefFile = Record<'name' | 'title' | 'summary' | 'brief', Text> & {
  lessons: string[];
  rules: string[];
  hints: Text[];
};

const MODULE = 'build-briefs';
const FILES = [1, 2, 3, 4].map((stage) => `course/content/briefs/stage-${stage}.yaml`);
const SENTENCES = { en: english, zh: chinese };

hljs.registerLanguage('javascript', javascript);

const template = (markup: string): string => `html\`${markup.replace(/[\\`$]/g, '\\$&')}\``;

/** `visit` may change the attributes of each link. */
function createMarkdown(visit: (href: string) => Record<string, string>): Markdown {
  const markdown = new MarkdownIt();
  const { rules } = markdown.renderer;
  rules.link_open = (tokens, index, options, _, renderer) => {
    const token = tokens[index];
    if (token) token.attrs = Object.entries(visit(String(token.attrGet('href') ?? '')));
    return renderer.renderToken(tokens, index, options);
  };
  // What scrolls must be reachable by keyboard.
  rules.table_open = () => '<div class="table" tabindex="0"><table>';
  rules.table_close = () => '</table></div>';
  rules.fence = (tokens, index) =>
    `<pre tabindex="0"><code>${hljs.highlight(tokens[index]?.content ?? '', { language: 'javascript' }).value}</code></pre>`;
  return markdown;
}

function briefCode(file: string, language: Language, lessons: string[]): string {
  const source = parseYaml(readFileSync(at(file), 'utf8')) as BriefFile;
  const sentences: Record<string, string> = SENTENCES[language];
  const rules = new Set(source.rules);
  const linkedLessons = new Set(source.lessons);
  const markdown = createMarkdown((href) => {
    const [kind, id = ''] = href.split(':');
    if (kind === 'rule') {
      rules.add(id);
      return { href: `#rule-${id}`, title: sentences[id] ?? '' };
    }
    if (kind === 'lesson') linkedLessons.add(id);
    return { href: kind === 'lesson' ? learnPath(id, language) : href, target: '_blank' };
  });
  const code = `{
    name: ${JSON.stringify(source.name[language])},
    title: ${JSON.stringify(source.title[language])},
    summary: ${template(markdown.renderInline(source.summary[language]))},
    text: ${template(markdown.render(source.brief[language]))},
    hints: [${source.hints.map((hint) => template(markdown.render(hint[language])))}],
    lessons: ${JSON.stringify(source.lessons)},
    rules: ${JSON.stringify([...rules])},
  }`;
  for (const id of rules) if (!Object.hasOwn(sentences, id)) throw new Error(`${file}: there is no rule "${id}"`);
  for (const id of linkedLessons) if (!lessons.includes(id)) throw new Error(`${file}: there is no lesson "${id}"`);
  return code;
}

function courseCode(language: Language): string {
  const lessons = readCurriculum().chapters.flatMap((chapter) => chapter.lessons);
  // A title is "topic: question".
  const topics = lessons.map((id) => [id, readHeading(id).title[language].split(/[:：]/)[0]]);
  const rules = ALGORITHM_RULES.map(({ id, section }) => [id, { section, sentence: SENTENCES[language][id] }]);
  return `{
    briefs: { ${FILES.map((file, index) => `${index + 1}: ${briefCode(file, language, lessons)}`)} },
    lessons: new Map(${JSON.stringify(topics)}),
    rules: new Map(${JSON.stringify(rules)}),
  }`;
}

export const buildBriefs: Plugin = {
  name: MODULE,
  resolveId: (id) => (id === MODULE ? `\0${id}` : null),
  load(id) {
    if (id !== `\0${MODULE}`) return null;
    for (const file of FILES) this.addWatchFile(at(file));
    return `import { html } from 'lit'; export default { en: ${courseCode('en')}, zh: ${courseCode('zh')} };`;
  },
};
