// Reads the YAML files of course/content/lessons/, for scripts and for the bundler.

import { readFileSync } from 'node:fs';
import { relative } from 'node:path';
import { parse } from 'yaml';
import { at } from '../build/paths.mjs';
import { withLineNumbers } from './lesson-anchors.mjs';

/** Several plugins read each lesson. @type {Map<string, any>} */
const parsed = new Map();

/**
 * Runs of one lesson share steps by YAML aliases, and may override their fields with `<<`.
 *
 * @param {string} text
 */
export function parseYaml(text) {
  if (!parsed.has(text)) parsed.set(text, parse(text, { merge: true, maxAliasCount: -1 }));
  return structuredClone(parsed.get(text));
}

/**
 * The contents of `course/content/lessons/<name>.yaml`. In a lesson, the names of script steps become their numbers.
 *
 * @param {string} name
 */
export function readLesson(name) {
  const contents = parseYaml(readFileSync(at('course/content/lessons', `${name}.yaml`), 'utf8'));
  if (!contents?.runs) return contents;
  const scenario = JSON.parse(readFileSync(at('scenarios', `${name}.json`), 'utf8'));
  try {
    return withLineNumbers(contents, scenario);
  } catch (cause) {
    throw new Error(`course/content/lessons/${name}.yaml: ${cause.message}`, { cause });
  }
}

/**
 * Makes a YAML file a module.
 *
 * @type {import('vite').Plugin}
 */
export const lessonFiles = {
  name: 'lesson-files',
  transform: {
    filter: { id: /\.yaml$/ },
    handler(_, id) {
      const name = relative(at('course/content/lessons'), id).replace(/\.yaml$/, '');
      const contents = readLesson(name);
      if (contents?.runs) this.addWatchFile(at('scenarios', `${name}.json`));
      return { code: `export default ${JSON.stringify(contents)}`, map: { mappings: '' } };
    },
  },
};
