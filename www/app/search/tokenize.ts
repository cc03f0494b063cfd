// Turns English, Chinese or mixed text into the terms that the search compares.

import { stemmer } from 'stemmer';
import { ADJECTIVES, FILLERS, SYNONYMS } from './vocabulary.js';

/** A section number, a Chinese character, a word, or a punctuation mark that ends a run of Chinese characters. */
const UNIT = /\d+(?:\.\d+)+|\p{Script=Han}|(?:(?!\p{Script=Han})[\p{L}\p{N}])+|[,.;:?!，。、；：？！\n]/gu;

const isChinese = (unit = ''): boolean => /\p{Script=Han}/u.test(unit);

/** Short words stay whole, or "one" would become "on". */
const stem = (word: string): string => (word.length > 3 ? stemmer(word) : word);

/** What precedes -er and -est: "slow", "saf" for "safe", "busi" for "busy" and "bigg" for "big". */
const beforeEnding = (adjective: string): string =>
  adjective
    .replace(/^[^aeiou]+[aeiou]([^aeiouwy])$/, '$&$1')
    .replace(/y$/, 'i')
    .replace(/e$/, '');

/** The stemmer leaves these forms as they are. */
const BASE_FORMS = new Map(
  ADJECTIVES.flatMap((word) => ['er', 'est'].map((ending) => [beforeEnding(word) + ending, word] as const)),
);

/** The stems, Chinese characters and punctuation marks of a text, fillers included. */
export const unitsOf = (text: string): string[] =>
  (text.toLowerCase().match(UNIT) ?? []).map((word) => stem(BASE_FORMS.get(word) ?? word));

/** The term for each word of the vocabulary. That of a filler is empty. */
const TERMS = new Map<string, string>([
  ...FILLERS.map((word) => [unitsOf(word).join(' '), ''] as const),
  ...SYNONYMS.flatMap((row) => row.map((word) => [unitsOf(word).join(' '), stem(row[0] as string)] as const)),
]);
const LONGEST = Math.max(...[...TERMS.keys()].map((key) => key.split(' ').length));

/** The longest word of the vocabulary that starts at `start`. */
function lookUp(units: string[], start: number): { term: string; length: number } | null {
  for (let length = Math.min(LONGEST, units.length - start); length > 0; length--) {
    const term = TERMS.get(units.slice(start, start + length).join(' '));
    if (term !== undefined) return { term, length };
  }
  return null;
}

/** Whether `part` occurs in `items`, in one piece. */
export const contains = (items: string[], part: string[]): boolean =>
  ` ${items.join(' ')} `.includes(` ${part.join(' ')} `);

/** Each item joined with the next. */
export const pairs = (items: string[], separator = ''): string[] =>
  items.slice(1).map((item, i) => items[i] + separator + item);

/**
 * Drops fillers, and reduces other words to a stem that their synonyms share. Chinese has no spaces, so what the vocabulary
 * does not list is split into overlapping pairs of characters.
 */
export function tokenize(text: string): string[] {
  const units = unitsOf(text);
  const terms: string[] = [];
  for (let at = 0; at < units.length;) {
    const word = lookUp(units, at);
    let length = word?.length ?? 1;
    while (!word && isChinese(units[at]) && isChinese(units[at + length]) && !lookUp(units, at + length)) length++;
    if (word) terms.push(word.term);
    else if (length === 1) terms.push(units[at] as string);
    else terms.push(...pairs(units.slice(at, at + length)));
    at += length;
  }
  return terms.filter((term) => /[\p{L}\p{N}]/u.test(term));
}
