// Lists files for tests. A test that finds no files would pass without checking anything, so these functions throw instead.

import { sep } from 'node:path';
import { listFolder } from '../../tools/scripts/build/folders.mjs';
import { at } from '../../tools/scripts/build/paths.mjs';

/** The top-level folders with scripts and style sheets. conventions/paths.test.ts fails if one is missing. */
export const SOURCE_FOLDERS = ['bin', 'course', 'docs', 'tools', 'www'];
/** What builds and package managers write, and what earlier releases wrote. */
const NOT_SOURCE = /(^|\/)(node_modules|target|dist|generated|fixtures)\//;

function matching(names: string[], pattern: RegExp, place: string | URL): string[] {
  const found = names.filter((name) => pattern.test(name));
  if (found.length === 0) throw new Error(`no file in ${place} matches ${pattern}`);
  return found;
}

/** The names in a folder that match, with `/` on every system. */
export function scanFolder(folder: string | URL, pattern = /./, options?: { recursive: boolean }): string[] {
  const names = listFolder(folder, options).map((name) => name.replaceAll(sep, '/'));
  return matching(names, pattern, folder);
}

/** The paths that match in all source folders, from the root of the repository. */
export function scanSources(pattern: RegExp): string[] {
  const paths = SOURCE_FOLDERS.flatMap((folder) =>
    scanFolder(at(folder), /./, { recursive: true }).map((name) => `${folder}/${name}`),
  );
  const sources = paths.filter((path) => !NOT_SOURCE.test(path));
  return matching(sources, pattern, SOURCE_FOLDERS.join(', '));
}
