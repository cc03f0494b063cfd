// Reads the YAML files of lessons/, for scripts and for the bundler.

import { readFileSync } from 'node:fs';
import { parse } from 'yaml';
import { at } from './paths.mjs';

/**
 * Runs of one lesson share steps by YAML aliases, and may override their fields with `<<`.
 *
 * @param {string} text
 */
const parseYaml = (text) => parse(text, { merge: true, maxAliasCount: -1 });

/**
 * The contents of `lessons/<name>.yaml`.
 *
 * @param {string} name
 */
export const readLesson = (name) => parseYaml(readFileSync(at('lessons', `${name}.yaml`), 'utf8'));

/**
 * Makes a YAML file a module.
 *
 * @type {import('vite').Plugin}
 */
export const lessonFiles = {
  name: 'lesson-files',
  transform: {
    filter: { id: /\.yaml$/ },
    handler: (text) => ({ code: `export default ${JSON.stringify(parseYaml(text))}`, map: { mappings: '' } }),
  },
};
