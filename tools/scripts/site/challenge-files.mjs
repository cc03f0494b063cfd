// Reads the YAML files of course/content/challenges/.

import { existsSync, readFileSync } from 'node:fs';
import { listFolder } from '../build/folders.mjs';
import { at } from '../build/paths.mjs';
import { parseYaml } from './lesson-files.mjs';

/** @typedef {import('./course.mjs').Language} Language */
/** @typedef {import('../../../www/app/challenges/index.js').Level} Level */
/** @typedef {{ id: string, title: Record<Language, string>, brief: Record<Language, string> }} Heading */
/** @typedef {Heading & { level: Level, secret?: boolean, lessons?: string[], solution: unknown[] }} Puzzle */

const LEVELS = ['easy', 'medium', 'hard'];

/** @param {string} name */
function read(name) {
  try {
    return parseYaml(readFileSync(at('course/content/challenges', name), 'utf8'));
  } catch (cause) {
    throw new Error(`course/content/challenges/${name}: ${/** @type {Error} */ (cause).message}`, { cause });
  }
}

/** @type {(id: string) => Puzzle} */
export const readPuzzle = (id) => read(`${id}.yaml`);

/** @returns {Puzzle[]} By level, and within a level by the length of the solution. */
export function readPuzzles() {
  return (existsSync(at('course/content/challenges')) ? listFolder(at('course/content/challenges')) : [])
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
  existsSync(at('course/content/challenges/tasks', `${lesson}.yaml`)) ? read(`tasks/${lesson}.yaml`) : null;
