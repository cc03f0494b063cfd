// `import entries from 'search-entries'`: what the search of the site bar looks through.

import { BAR_STRINGS } from '../../../www/app/bar-strings.mjs';
import { readCurriculum, readGlossary, readHeading, readPhrasings } from './course.mjs';
import { readLesson } from './lesson-files.mjs';

const MODULE = 'search-entries';
const LINK_TARGET = /(?<=\])\(\S+?\)/g;

/** @type {import('../../../www/app/search/search.js').Entry} */
const FIVE_MINUTES = {
  kind: 'article',
  id: 'five-minutes',
  title: { en: BAR_STRINGS.en.fiveMinutes, zh: BAR_STRINGS.zh.fiveMinutes },
  detail: { en: 'What Raft is for, how it works and who uses it', zh: 'Raft 有什么用，怎么工作，谁在用' },
  topics: ['introduction', 'overview', 'tutorial', '入门', '简介', 'who uses Raft', '谁在用 Raft', '应用场景'],
  keywords: ['Kubernetes', 'Consul', 'TiKV'],
  phrasings: [
    'What is Raft for?',
    'Where is Raft used?',
    'Who is using Raft?',
    'Which systems use Raft?',
    'Raft for beginners',
    '什么是 Raft',
    'Raft 有什么用',
    '哪些系统使用 Raft',
  ],
  text: 'etcd',
};

/** @param {import('./course.mjs').Term} term */
const namesOf = ({ en, zh }) => [en.term, ...en.also, zh.term, ...zh.also];

/** @returns {import('../../../www/app/search/search.js').Entry[]} */
export function searchEntries() {
  const glossary = readGlossary();
  const phrasings = readPhrasings();
  const lessons = readCurriculum().chapters.flatMap(({ en, zh, lessons: ids }) =>
    ids.map((id) => {
      const { title, question } = readHeading(id);
      const { keywords, runs } = readLesson(id);
      const texts = [question, ...Object.values(runs).map(({ takeaway }) => takeaway)];
      return {
        kind: /** @type {const} */ ('lesson'),
        id,
        title,
        detail: { en, zh },
        // A title is "topic: question".
        topics: [
          id,
          ...[title.en, title.zh].map((text) => text.split(/[:：]/)[0]),
          ...glossary.filter(({ lesson }) => lesson === id).flatMap(namesOf),
        ],
        keywords: keywords.map(String),
        phrasings: Object.values(phrasings[id] ?? {}).flat(),
        text: [...new Set(texts.flatMap((text) => [text.en, text.zh]))].join('\n').replace(LINK_TARGET, ''),
      };
    }),
  );
  const terms = glossary.map((term) => ({
    kind: /** @type {const} */ ('term'),
    id: term.id,
    title: { en: term.en.term, zh: term.zh.term },
    detail: { en: term.en.text, zh: term.zh.text },
    topics: namesOf(term),
    keywords: [],
    phrasings: [],
    text: '',
  }));
  return [FIVE_MINUTES, ...lessons, ...terms];
}

/** @type {import('vite').Plugin} */
export const searchEntriesModule = {
  name: MODULE,
  resolveId: (id) => (id === MODULE ? `\0${MODULE}` : null),
  load: (id) => (id === `\0${MODULE}` ? `export default ${JSON.stringify(searchEntries())}` : null),
};
