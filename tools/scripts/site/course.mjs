// The curriculum, the glossary and the phrasings of course/content/lessons/course/, for the scripts that build pages.

import { readFileSync } from 'node:fs';
import { at } from '../build/paths.mjs';
import { readLesson } from './lesson-files.mjs';

/** @typedef {'en' | 'zh'} Language */
/** @typedef {{ id: string, en: string, zh: string, lessons: string[] }} Chapter */
/** @typedef {Record<string, { lesson: string, step: number }>} Marks */
/** @typedef {{ from: string, title: Record<Language, string>, view: 'ring' | 'logs', picture: string }[]} Course */
/** @typedef {{ core: string[], course: Course, puzzles: Record<string, string[]>, marks: Marks, chapters: Chapter[], deeper: Record<string, string[]> }} Curriculum */
/** @typedef {{ term: string, also: string[], text: string }} Definition */
/** @typedef {{ id: string, lesson: string, basic?: boolean, en: Definition, zh: Definition }} Term */

/** @returns {Curriculum} */
export const readCurriculum = () => readLesson('course/curriculum');

/** @returns {Term[]} */
export const readGlossary = () => readLesson('course/glossary');

/** @returns {Record<string, Record<Language, string[]>>} How a learner might ask for each lesson, by its id. */
export const readPhrasings = () => readLesson('course/phrasings');

/**
 * The title and the question of a lesson, which are its scenario's.
 *
 * @param {string} id
 * @returns {Record<'title' | 'question', Record<Language, string>>}
 */
export const readHeading = (id) => JSON.parse(readFileSync(at('scenarios', `${id}.json`), 'utf8'));

/** Splits "Quorum: why is a majority enough?". The question gets a capital, unless it begins with an identifier. @param {string} title */
export function splitTitle(title) {
  const [, name = title, colon = '', rest = ''] = /^(.+?)(: |：)(.+)$/.exec(title) ?? [];
  return {
    name,
    colon,
    question: colon === ': ' ? rest.replace(/^[a-z](?=[a-z]*\b)/, (first) => first.toUpperCase()) : rest,
  };
}
