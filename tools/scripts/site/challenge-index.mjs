// The built-in challenges, as the pages list them. `import index from 'challenge-index:en'` has them in one language.

import { readPuzzles, readTask } from './challenge-files.mjs';
import { readCurriculum, readHeading } from './course.mjs';
import { readPath, untaughtAt } from './path.mjs';

/** @typedef {import('./course.mjs').Language} Language */

const MODULE = /^\0?challenge-index:(en|zh)$/;

/**
 * @param {Language} language
 * @returns {import('../../../www/app/challenges/index.js').Index}
 */
function indexIn(language) {
  const curriculum = readCurriculum();
  const { core, chapters, puzzles } = curriculum;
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
    path: readPath().map(({ kind, id }) => ({
      kind,
      id,
      untaught: untaughtAt(curriculum, core.find((lesson) => puzzles[lesson]?.includes(id)) ?? id),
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
  resolveId: (id) => (MODULE.test(id) ? id.replace(/^\0?/, '\0') : null),
  load(id) {
    const language = /** @type {Language | undefined} */ (MODULE.exec(id)?.[1]);
    return language ? `export default ${JSON.stringify(indexIn(language))}` : null;
  },
};
