// Full-text search over the sections of the manual. It is downloaded when the search dialog first opens.

import MiniSearch from 'minisearch';
import { stemmer } from 'stemmer';

/** One entry of `search.json`. */
export interface Section {
  url: string;
  page: string;
  heading: string;
  text: string;
  /** The factor by which its kind of page ranks higher or lower. */
  weight: number;
}

export interface Hit extends Section {
  /** An excerpt of the text. Its parts at odd positions match the query. */
  excerpt: string[];
}

const MAX_HITS = 20;
const EXCERPT = { before: 40, length: 160 };

/** A version or section number, a run of Chinese characters, or a word. */
const WORD = /\d+(?:\.\d+)+|\p{Script=Han}+|(?:(?!\p{Script=Han})[\p{L}\p{N}])+/gu;

/** Words with these prefixes are written with a hyphen, a space or neither: `sub-path`, `pre vote`. */
const PREFIX = /\b(sub|pre)[- ](?=[a-z])/g;

const STOP_WORDS = new Set(
  `a an and are as at be by can do does for from how i if in is it me my of on or
  that the there this to was what when where which why will with you your`.split(/\s+/),
);

export function createSearch(sections: Section[]): (query: string) => Hit[] {
  const index = new MiniSearch({
    fields: ['heading', 'page', 'text'],
    tokenize,
    searchOptions: {
      boost: { heading: 2 },
      boostDocument: (id: number) => sections[id]?.weight ?? 1,
      // The last word may be unfinished.
      prefix: (_, i, terms) => i === terms.length - 1,
    },
  });
  index.addAll(sections.map((section, id) => ({ ...section, id })));
  return (query) => {
    const exact = index.search(query);
    const found = exact.length > 0 ? exact : index.search(query, { fuzzy: (term) => term.length > 4 && 0.2 });
    return found.slice(0, MAX_HITS).map(({ id, terms }) => {
      const section = sections[id] as Section;
      return { ...section, excerpt: excerpt(section.text, terms) };
    });
  };
}

/** Reduces English words to their stems. Chinese has no spaces, so it is split into overlapping pairs of characters. */
function tokenize(text: string): string[] {
  const spelt = text.toLowerCase().replace(PREFIX, '$1');
  return (spelt.match(WORD) ?? []).flatMap((word) => {
    if (/^\p{Script=Han}{2}/u.test(word)) return [...word.matchAll(/(?=(..))/gu)].map(([, pair]) => pair as string);
    return STOP_WORDS.has(word) ? [] : stemmer(word);
  });
}

/** Terms consist of letters and digits, so they need no escaping. */
function excerpt(text: string, terms: string[]): string[] {
  const pattern = new RegExp(`\\b(${terms.join('|')})\\b`, 'i');
  const first = text.search(pattern);
  const start = first <= EXCERPT.before ? 0 : text.lastIndexOf(' ', first - EXCERPT.before) + 1;
  const end = start + EXCERPT.length;
  return `${start > 0 ? '… ' : ''}${text.slice(start, end)}${end < text.length ? ' …' : ''}`.split(pattern);
}
