// The built-in challenges, as the pages list them. `import index from 'challenge-index:en'` has them in one language.

import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { at } from '../build/paths.mjs';
import { readCurriculum, readHeading } from './course.mjs';
import { parseYaml } from './lesson-files.mjs';

/** @typedef {import('./course.mjs').Language} Language */
/** @typedef {import('../../../www/app/challenges/index.js').Level} Level */
/** @typedef {{ id: string, title: Record<Language, string>, brief: Record<Language, string> }} Heading */
/** @typedef {Heading & { level: Level, secret?: boolean, lessons?: string[], solution: unknown[] }} Puzzle */

const MODULE = /^\0?challenge-index:(en|zh)$/;
const LEVELS = ['easy', 'medium', 'hard'];

/** @param {string} name */
function read(name) {
  try {
    return parseYaml(readFileSync(at('content/challenges', name), 'utf8'));
  } catch (cause) {
    throw new Error(`content/challenges/${name}: ${/** @type {Error} */ (cause).message}`, { cause });
  }
}

/** @returns {Puzzle[]} By level, and within a level by the length of the solution. */
export function readPuzzles() {
  return (existsSync(at('content/challenges')) ? readdirSync(at('content/challenges')) : [])
    .filter((name) => name.endsWith('.yaml'))
    .sort()
    .map(read)
    .sort((a, b) => LEVELS.indexOf(a.level) - LEVELS.indexOf(b.level) || a.solution.length - b.solution.length);
}

/**
 * @param {string} lesson
 * @returns {Heading | null}
 */
export const readTask = (lesson) =>
  existsSync(at('content/challenges/tasks', `${lesson}.yaml`)) ? read(`tasks/${lesson}.yaml`) : null;

/**
 * @param {Language} language
 * @returns {import('../../../www/app/challenges/index.js').Index}
 */
function indexIn(language) {
  const { core, chapters } = readCurriculum();
  // A title is "topic: question".
  const lesson = (/** @type {string} */ id) => ({ id, topic: readHeading(id).title[language].split(/[:：]/)[0] ?? id });
  const tasks = (/** @type {string[]} */ ids) =>
    ids.flatMap((id) => {
      const task = readTask(id);
      return task ? [{ id: task.id, title: task.title[language], lessons: [lesson(id)] }] : [];
    });
  return {
    puzzles: readPuzzles().map(({ id, title, brief, level, secret = false, lessons = [] }) => ({
      id,
      title: title[language],
      brief: brief[language],
      level,
      secret,
      lessons: lessons.map(lesson),
    })),
    core: tasks(core),
    chapters: chapters.map((chapter) => ({
      title: chapter[language],
      tasks: tasks(chapter.lessons.filter((id) => !core.includes(id))),
    })),
  };
}

/** @type {import('vite').Plugin} */
export const challengeIndex = {
  name: 'challenge-index',
  resolveId: (id) => (MODULE.test(id) ? `\0${id}` : null),
  load(id) {
    const language = /** @type {Language | undefined} */ (MODULE.exec(id)?.[1]);
    return language ? `export default ${JSON.stringify(indexIn(language))}` : null;
  },
};
