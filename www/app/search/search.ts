// Ranks the article, the lessons and the glossary's terms for a query in either language.

import type { Bilingual } from '../../src/scenario/lessons/lesson.js';
import { conceptsOf } from './concepts.js';
import { Relevance } from './relevance.js';
import { createSpelling } from './spelling.js';
import { contains, pairs, tokenize, unitsOf } from './tokenize.js';
import { BACKGROUND, EVERYDAY_WORDS, GENERAL, NUMBERS, SETTING } from './vocabulary.js';

/** What the list of results shows. */
export interface Hit {
  kind: 'article' | 'lesson' | 'term' | 'page';
  id: string;
  title: Bilingual;
  /** A page's summary, a lesson's chapter, or a term's definition. */
  detail: Bilingual;
}

export interface Entry extends Hit {
  /** What the entry is about. A query that is one of these, as a whole, ranks it first. */
  topics: string[];
  keywords: string[];
  /** How a learner might ask for it, in both languages. */
  phrasings: string[];
  text: string;
}

export interface Result {
  entries: Hit[];
  /** The query has an unknown word, and the others say little. Only entries that are named after those are listed. */
  onlyCommonWords: boolean;
}

const LIMITS = { pages: 6, terms: 2 };
/** What a name adds to the score, if the query contains it, if it is the whole query, and if the query is its beginning. */
const NAME_SCORES = { topics: { within: 4, whole: 40, begun: 8 }, keywords: { within: 2, whole: 12, begun: 3 } };
/** What the most similar phrasing adds, if it has exactly the terms of the query. */
const PHRASING_SCORE = 4;
/** A term is common if this fraction of the entries has it. */
const COMMON_SHARE = 0.15;

const GENERAL_TERMS = new Set(GENERAL.flatMap(tokenize));
const BACKGROUND_TERMS = new Set([...SETTING, ...NUMBERS, ...tokenize(BACKGROUND)]);
/** These are no typos, although no entry may have them. */
const EVERYDAY_STEMS = new Set(Object.values(EVERYDAY_WORDS).flatMap(unitsOf));

/** "no-op", "No op" and "noop" are the same. */
export const phrase = (text: string): string => text.toLowerCase().replace(/[^\p{L}\p{N}]/gu, '');
const namesOf = ({ title, topics, keywords }: Entry): string[] => [title.en, title.zh, ...topics, ...keywords];
const specificTerms = (text: string): string[] => tokenize(text).filter((term) => !GENERAL_TERMS.has(term));
/** A single Chinese character that the vocabulary does not list says too little. */
export const termsOf = (text: string): string[] =>
  specificTerms(text).filter((term) => !/^\p{Script=Han}$/u.test(term));
/** Neighbouring terms tell "old leader" from "the leader's old entries". */
const withPairs = (terms: string[]): string[] => [...terms, ...pairs(terms, '+')];

/** An entry as the search compares it. */
function indexed(entry: Entry) {
  const names = (texts: string[]) =>
    [...new Set(texts)].map((text) => ({ phrase: phrase(text), terms: termsOf(text) }));
  const field = (weight: number, texts: string[]) => ({ weight, terms: texts.map(termsOf).flatMap(withPairs) });
  const { title, topics, keywords, phrasings, text } = entry;
  return {
    entry,
    topics: names(topics),
    keywords: names(keywords),
    questions: [title.en, title.zh, ...phrasings].map(termsOf),
    fields: [
      field(1.5, [title.en, title.zh, ...topics]),
      field(1, [...keywords, ...phrasings]),
      field(0.8, text.split('\n')),
    ],
  };
}

type Indexed = ReturnType<typeof indexed>;

export function createSearch(entries: Entry[]): (query: string) => Result {
  const documents = entries.map(indexed);
  const relevance = new Relevance(documents.map(({ fields }) => fields));
  const isKnown = (term: string) => relevance.knows(term);
  const spell = createSpelling(
    entries.flatMap((entry) => [...namesOf(entry), ...entry.phrasings]).join('\n'),
    (word) => termsOf(word).every(isKnown) || unitsOf(word).every((unit) => EVERYDAY_STEMS.has(unit)),
  );

  /** The known terms of a query, followed by those of the concepts that it describes in other words. */
  function knownTerms(query: string): string[] {
    const terms = termsOf(query).filter(isKnown);
    const concepts = conceptsOf(query).map(termsOf);
    return [...terms, ...concepts.filter((concept) => !contains(terms, concept)).flat()];
  }

  /** Several common terms can make a question, as "commit" and "apply" do. The setting and the roles cannot. */
  function sayLittle(terms: string[]): boolean {
    const others = new Set(terms.filter((term) => !BACKGROUND_TERMS.has(term)));
    return terms.length > 0 && others.size <= 1 && [...others].every((term) => relevance.share(term) >= COMMON_SHARE);
  }

  function rank(query: string): Result {
    const whole = phrase(query);
    if (whole === '') return { entries: [], onlyCommonWords: false };
    const spelled = spell(query);
    const terms = knownTerms(spelled);
    const weights = weightsOf(terms);
    const score = (document: Indexed, i: number) =>
      relevance.score(i, weights) +
      nameScore(document, terms, weights, whole) +
      PHRASING_SCORE * Math.max(...document.questions.map((question) => relevance.similarity(weights, question))) ** 2;
    const onlyCommonWords =
      sayLittle(terms) &&
      // One or two letters are a word that is still being typed.
      specificTerms(spelled).some((term) => !isKnown(term) && !/^\w\w?$/.test(term)) &&
      !entries.some((entry) => [...namesOf(entry), ...entry.phrasings].some((text) => phrase(text).startsWith(whole)));
    // Some names come down to the setting, as 节点数 does to "server".
    const isInQuery = (name: string[]) =>
      name.every((term) => terms.includes(term)) && name.some((term) => !SETTING.includes(term));
    // A term of the glossary needs a whole name, or "split brain" would also list "split vote".
    const isListed = ({ entry, topics, keywords }: Indexed) =>
      (entry.kind !== 'term' && !onlyCommonWords) ||
      [...topics, ...keywords].some((name) => name.phrase.startsWith(whole) || isInQuery(name.terms));
    const found = documents
      .map((document, i) => ({ entry: document.entry, score: isListed(document) ? score(document, i) : 0 }))
      .filter(({ score }) => score > 0)
      .sort((a, b) => b.score - a.score)
      .map(({ entry }) => entry);
    return { entries: found.length > 0 ? found : entries.filter((entry) => isAsked(entry, whole)), onlyCommonWords };
  }

  return (query) => {
    const result = rank(query.normalize('NFKC'));
    const pages = result.entries.filter(({ kind }) => kind !== 'term').slice(0, LIMITS.pages);
    const terms = result.entries.filter(({ kind }) => kind === 'term').slice(0, LIMITS.terms);
    return { ...result, entries: [...pages, ...terms] };
  };
}

/** How much each term of a query counts, and each pair of terms. The setting, such as "three nodes", counts little. */
function weightsOf(terms: string[]): Map<string, number> {
  const isPlace = (term = '') => SETTING.includes(term);
  const isSetting = (i: number) => isPlace(terms[i]) || (NUMBERS.includes(terms[i] ?? '') && isPlace(terms[i + 1]));
  // With few other words, the setting is what the query is about.
  const others = terms.filter((_, i) => !isSetting(i)).length;
  const weightAt = (i: number) => (isSetting(i) ? 1 / (1 + others) : 1);
  return new Map([
    ...terms.map((term, i) => [term, weightAt(i)] as const),
    ...pairs(terms, '+').map((pair, i) => [pair, Math.min(weightAt(i), weightAt(i + 1)) / 3] as const),
  ]);
}

/** The score of the entry's best name. A name of several terms is found anywhere in the query. */
function nameScore(document: Indexed, terms: string[], weights: Map<string, number>, whole: string): number {
  const scores = (['topics', 'keywords'] as const).flatMap((kind) =>
    document[kind].map((name) => {
      const points = NAME_SCORES[kind];
      if (name.phrase === whole) return points.whole;
      const isWithin = name.terms.length > 0 && contains(terms, name.terms);
      if (isWithin && name.terms.length === terms.length) return points.whole / 2;
      if (name.phrase.startsWith(whole)) return points.begun;
      if (!isWithin || name.terms.length < 2) return 0;
      return points.within * Math.min(...name.terms.map((term) => weights.get(term) ?? 0));
    }),
  );
  return Math.max(0, ...scores);
}

/** Fillers alone, as in "what is Raft", can still be the start of a phrasing, or begin with its first clause. */
const isAsked = ({ phrasings }: Entry, whole: string): boolean =>
  phrasings.some(
    (text) => phrase(text).startsWith(whole) || whole.startsWith(phrase(text.split(/[,:，：]/)[0] ?? text)),
  );
