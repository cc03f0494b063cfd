import { readdirSync } from 'node:fs';

/** What file managers and editors leave beside sources: `.DS_Store`, `._a.json`, `.a.ts.swp`, `#a.ts#`, `a.ts~`, `Thumbs.db`. */
const STRAY = /(^|[/\\])([.#]|Thumbs\.db$|desktop\.ini$)|~$/;

/**
 * The names in a folder, sorted and without stray files.
 *
 * @param {string | URL} folder
 * @param {{ recursive?: boolean }} [options]
 * @returns {string[]}
 */
export const listFolder = (folder, { recursive = false } = {}) =>
  readdirSync(folder, { recursive, encoding: 'utf8' })
    .filter((name) => !STRAY.test(name))
    .sort();
