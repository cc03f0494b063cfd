// The path: the core lessons, each followed by the puzzles that fit it.

import { readPuzzle } from './challenge-files.mjs';
import { readCurriculum, readHeading } from './course.mjs';

/** @typedef {{ kind: 'lesson' | 'puzzle', id: string, title: Record<import('./course.mjs').Language, string> }} Stop */

/** @returns {Stop[]} */
export function readPath() {
  const { core, puzzles } = readCurriculum();
  /** @type {(kind: Stop['kind'], id: string) => Stop} */
  const stop = (kind, id) => ({ kind, id, title: (kind === 'lesson' ? readHeading(id) : readPuzzle(id)).title });
  return core.flatMap((id) => [stop('lesson', id), ...(puzzles[id] ?? []).map((puzzle) => stop('puzzle', puzzle))]);
}

/** @typedef {{ number: number, title: Stop['title'], stops: Stop[] }} CourseChapter */

/** The path in its chapters. @returns {CourseChapter[]} */
export function readCourse() {
  const { course } = readCurriculum();
  const path = readPath();
  const starts = course.map(({ from }) => path.findIndex(({ id }) => id === from));
  return course.map(({ title }, i) => ({ number: i + 1, title, stops: path.slice(starts[i], starts[i + 1]) }));
}

/**
 * The marks that the path has not introduced by a step of a lesson's main run, as the value of `data-untaught`.
 * A lesson that is not on the path shows all marks.
 *
 * @param {import('./course.mjs').Curriculum} curriculum
 * @param {string} lesson
 * @param {number} [step] Default: the end of the lesson, where its other runs, its task and its puzzles begin.
 * @returns {string}
 */
export function untaughtAt({ core, marks }, lesson, step = Number.POSITIVE_INFINITY) {
  if (!core.includes(lesson)) return '';
  return Object.entries(marks)
    .filter(([, at]) => (at.lesson === lesson ? at.step > step : core.indexOf(at.lesson) > core.indexOf(lesson)))
    .map(([mark]) => mark)
    .join(' ');
}
