// The table of moved headings, which keeps released addresses of the manual working.

import { existsSync, readFileSync } from 'node:fs';
import { listFolder } from '../build/folders.mjs';
import { at } from '../build/paths.mjs';
import { fileOf } from './pages.mjs';

/**
 * For each page, its former ids and where each section is now: `{ "site.html": { "limits": "site-reference.html#limits" } }`.
 * An address without a page stays on the same one. A page that no longer exists also has the row `""`, for its own address.
 *
 * @typedef {Record<string, Record<string, string>>} MovedHeadings
 * @typedef {Map<string, Set<string>>} Headings The ids of the headings, by the file name of their page.
 */

const TABLE = 'docs/moved-headings.json';

/** @returns {MovedHeadings} */
export const movedHeadings = () => JSON.parse(readFileSync(at(TABLE), 'utf8'));

/** The headings of all releases. @returns {Headings} */
export function releasedHeadings() {
  /** @type {Headings} */
  const headings = new Map();
  const lists = listFolder(at('www/fixtures')).map((release) => at('www/fixtures', release, 'anchors.json'));
  for (const list of lists.filter((path) => existsSync(path))) {
    // The repository's README is no page of the site.
    const { 'README.md': _, ...pages } = JSON.parse(readFileSync(list, 'utf8'));
    for (const [source, ids] of Object.entries(pages))
      headings.set(fileOf(source), new Set([...(headings.get(fileOf(source)) ?? []), ...ids.split(' ')]));
  }
  return headings;
}

/**
 * Throws unless each row leads from an address that is gone to one that exists, and each released address exists or has a row.
 *
 * @param {MovedHeadings} table @param {Headings} headings @param {Headings} released
 */
export function checkMovedHeadings(table, headings, released) {
  const problems = [...wrongRows(table, headings), ...lostAddresses(table, headings, released)];
  if (problems.length > 0) throw new Error(`${TABLE}:\n${[...new Set(problems)].join('\n')}`);
}

/** @param {MovedHeadings} table @param {Headings} headings */
const wrongRows = (table, headings) =>
  Object.entries(table).flatMap(([file, rows]) => {
    if (!headings.has(file) && !('' in rows)) return `${file} is not a page of the manual, so it needs the row ""`;
    return Object.entries(rows).flatMap(([id, address]) => {
      if (id === '' && headings.has(file)) return `${file} is still a page; remove its row ""`;
      if (headings.get(file)?.has(id)) return `${file}#${id} is still a heading; remove its row`;
      if (id === '' && headings.has(address)) return [];
      const [page, heading = ''] = address.split('#');
      return headings.get(page || file)?.has(heading) ? [] : `${file}#${id} leads to ${address}, which is no heading`;
    });
  });

/** @param {MovedHeadings} table @param {Headings} headings @param {Headings} released */
const lostAddresses = (table, headings, released) =>
  [...released].flatMap(([file, ids]) => {
    if (!headings.has(file) && !table[file]) return `the released page ${file} has no address; add its rows`;
    return [...ids]
      .filter((id) => !headings.get(file)?.has(id) && !Object.hasOwn(table[file] ?? {}, id))
      .map((id) => `the released heading ${file}#${id} has no address; add its row`);
  });
