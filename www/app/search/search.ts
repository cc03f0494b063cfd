// Ranks the lessons and the glossary's terms for a query in either language.

import MiniSearch, { type Query } from 'minisearch';
import type { Bilingual } from '../../src/model/lesson.js';
import { tokenize } from './tokenize.js';

export interface Entry {
  kind: 'lesson' | 'term';
  id: string;
  title: Bilingual;
  /** A lesson's chapter, or a term's definition. */
  detail: Bilingual;
  /** What the entry is about. A query that is one of these, as a whole, ranks it first. */
  topics: string[];
  keywords: string[];
  text: string;
}

const LIMITS = { lesson: 6, term: 2 };
/** Each value of these fields is one token, so that "no-op", "No op" and "noop" are the same. */
const PHRASE_FIELDS = ['topics', 'keywords'];
const WORD_FIELDS = ['names', 'text'];

const phrase = (text: string): string => text.replace(/[^\p{L}\p{N}]/gu, '');

/** How many edits a word may be away from a match. Two swapped letters count as two. */
const fuzzy = (term: string): number | false => /^[a-z]{4,}$/.test(term) && (term.length < 6 ? 1 : 2);

export function createSearch(entries: Entry[]): (query: string) => Entry[] {
  const index = new MiniSearch({
    fields: [...PHRASE_FIELDS, ...WORD_FIELDS],
    tokenize: (text, field = '') => (PHRASE_FIELDS.includes(field) ? text.split('\n') : tokenize(text)),
    searchOptions: {
      boost: { topics: 12, keywords: 4, names: 2 },
      prefix: true,
    },
  });
  index.addAll(
    entries.map(({ title, topics, keywords, text }, id) => ({
      id,
      topics: [...new Set(topics.map(phrase))].join('\n'),
      keywords: keywords.map(phrase).join('\n'),
      names: [title.en, title.zh, ...topics, ...keywords].join('\n'),
      text,
    })),
  );

  return (input) => {
    const query = input.normalize('NFKC');
    const whole: Query = { queries: [query], fields: PHRASE_FIELDS, tokenize: (text) => [phrase(text)] };
    const words = (combineWith: 'AND' | 'OR'): Query => ({ queries: [query], fields: WORD_FIELDS, combineWith });
    const all: Query = { queries: [whole, words('AND')] };
    // Typos are assumed only if nothing matches, or "stale" would find "state". A question rarely has all its words in one entry.
    const attempts: Query[] = [all, { ...all, fuzzy }, words('OR')];
    const best = attempts.map((attempt) => index.search(attempt)).find((results) => results.length > 0);
    const found = (best ?? []).map(({ id }) => entries[id] as Entry);
    return Object.entries(LIMITS).flatMap(([kind, limit]) =>
      found.filter((entry) => entry.kind === kind).slice(0, limit),
    );
  };
}
