// Full-text search over the sections of the manual. It is downloaded when the search dialog first opens.

import MiniSearch from 'minisearch';
import { tokenize } from '../app/search/tokenize.js';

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

export function createSearch(sections: Section[]): (query: string) => Hit[] {
  const index = new MiniSearch({
    fields: ['heading', 'page', 'text'],
    tokenize,
    searchOptions: {
      boost: { heading: 4, page: 2 },
      boostDocument: (id: number) => sections[id]?.weight ?? 1,
      prefix: true,
      fuzzy: (term) => (term.length > 4 ? 0.2 : false),
    },
  });
  index.addAll(sections.map((section, id) => ({ ...section, id })));
  return (query) => {
    const found = index.search(query);
    const most = Math.max(...found.map(({ queryTerms }) => queryTerms.length));
    return found
      .filter(({ queryTerms }) => queryTerms.length === most)
      .slice(0, MAX_HITS)
      .map(({ id, terms }) => {
        const section = sections[id] as Section;
        return { ...section, excerpt: excerpt(section.text, terms) };
      });
  };
}

/** Terms consist of letters and digits, so they need no escaping. */
function excerpt(text: string, terms: string[]): string[] {
  const pattern = new RegExp(`\\b(${terms.join('|')})\\b`, 'i');
  const first = text.search(pattern);
  const start = first <= EXCERPT.before ? 0 : text.lastIndexOf(' ', first - EXCERPT.before) + 1;
  const end = start + EXCERPT.length;
  return `${start > 0 ? '… ' : ''}${text.slice(start, end)}${end < text.length ? ' …' : ''}`.split(pattern);
}
