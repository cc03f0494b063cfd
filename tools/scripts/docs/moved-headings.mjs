// The table of moved headings, which keeps released addresses of the manual working.

import { readFileSync } from 'node:fs';
import { at } from '../build/paths.mjs';

/**
 * For each page, its former ids and where each section is now: `{ "site.html": { "limits": "site-reference.html#limits" } }`.
 * An address without a page stays on the same one.
 *
 * @typedef {Record<string, Record<string, string>>} MovedHeadings
 */

const TABLE = 'docs/moved-headings.json';

/** @returns {MovedHeadings} */
export const movedHeadings = () => JSON.parse(readFileSync(at(TABLE), 'utf8'));

/**
 * Throws unless each row leads from an id that its page no longer has to a heading that exists.
 *
 * @param {MovedHeadings} table
 * @param {Map<string, Set<string>>} headings The ids of the headings, by the file name of their page.
 */
export function checkMovedHeadings(table, headings) {
  const problems = Object.entries(table).flatMap(([file, rows]) =>
    Object.entries(rows).flatMap(([id, address]) => {
      const [page, heading = ''] = address.split('#');
      if (!headings.has(file)) return [`${file} is not a page of the manual`];
      if (headings.get(file)?.has(id)) return [`${file}#${id} is still a heading; remove its row`];
      return headings.get(page || file)?.has(heading) ? [] : [`${file}#${id} leads to ${address}, which is no heading`];
    }),
  );
  if (problems.length > 0) throw new Error(`${TABLE}: ${[...new Set(problems)].join('; ')}`);
}
