// The curriculum and the glossary of lessons/course/, for the scripts that build pages.

import { readLesson } from './lesson-files.mjs';

/** @typedef {'en' | 'zh'} Language */
/** @typedef {{ id: string, en: string, zh: string, lessons: string[] }} Chapter */
/** @typedef {{ core: string[], chapters: Chapter[], deeper: Record<string, string[]> }} Curriculum */
/** @typedef {{ term: string, also: string[], text: string }} Definition */
/** @typedef {{ id: string, lesson: string, basic?: boolean, en: Definition, zh: Definition }} Term */

/** @returns {Curriculum} */
export const readCurriculum = () => readLesson('course/curriculum');

/** @returns {Term[]} */
export const readGlossary = () => readLesson('course/glossary');
