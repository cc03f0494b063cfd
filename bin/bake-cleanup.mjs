// Finds the recordings and images that a baked site no longer uses, since they may hold a value that its author has removed.

import { join, posix } from 'node:path';
import { RECORD, readRecord, recordFile } from './copy-files.mjs';
import { originalOf } from './site-folder.mjs';

/** @import * as Baker from '../www/src/publish/bake/index.js' */
/** @import { SiteFolder } from './site-folder.mjs' */

const HASHED = /[\da-f]{12}\.(json\.gz|svg)/g;
/** More than such a name has in UTF-16. */
const OVERLAP_BYTES = 64;
/** Begins the key under which a site lists its files in the folder's record, for a site inside it that shares the folder. */
const SITE_KEY = '--folder ';

/**
 * Sorts out the files of earlier runs that no page or feed uses. An image is in use while a page has its figure, because subscribers
 * still load it after its post has left the feed.
 *
 * @param {typeof Baker} baker
 * @param {SiteFolder} site
 * @param {object} baked
 * @param {string} baked.folder The folder of the figures.
 * @param {ReadonlyMap<string, unknown>} baked.generated The files that this run has made, by their paths in that folder.
 * @param {(content: Buffer) => Promise<boolean>} baked.showsFigure Whether a file is an image of a page's figure.
 * @param {string[]} baked.documents The paths of all pages and feeds, which have been written.
 * @returns {Promise<{ unused: string[], kept: string[] }>} The paths to delete, and a line for each file that something else names.
 */
export async function oldFiles(baker, site, { folder, generated, showsFigure, documents }) {
  const made = madePaths(baker, site, folder);
  /** The files and their compressed copies, by the file's name. @type {Map<string, { paths: string[], content: Buffer }>} */
  const old = new Map();
  for (const [path, paths] of Map.groupBy(made, (one) => (one.endsWith('.json.gz') ? one : originalOf(one)))) {
    const name = posix.relative(folder, path);
    const content = !generated.has(name) && (site.read(path) ?? site.unpack(String(paths[0])));
    if (content && baker.isMadeFile(name, content)) old.set(posix.basename(name), { paths, content });
  }
  for (const path of documents) if (old.size > 0) for (const name of namesIn(site.chunks(path))) old.delete(name);
  for (const [name, { content }] of old) if (await showsFigure(content)) old.delete(name);

  /** @type {string[]} */
  const kept = [];
  /** @type {(names: Iterable<string>, reason: string) => void} */
  const keep = (names, reason) => {
    for (const name of names) if (old.delete(name)) kept.push(`Kept the old file ${name}, because ${reason}.`);
  };
  for (const [key, names] of old.size > 0 ? Object.entries(readRecord(join(site.root, folder))) : [])
    if (key.startsWith(SITE_KEY) && key.endsWith(`/${folder}`))
      keep(names.split(' '), `the site around this one, which was baked with ${key}, may use it`);
  // The other files come last, because they may be many and large. Lists of the folder's own files do not count.
  const skipped = new Set(documents);
  const lists = baker.MADE_FOLDERS.map((inner) => `${folder}/${inner}`);
  for (const path of site.filesIn('')) {
    if (old.size === 0) break;
    if (skipped.has(path) || lists.includes(posix.dirname(path)) || posix.basename(path) === RECORD) continue;
    keep(namesIn(site.chunks(path)), `${path} names it`);
  }
  return { unused: [...old.values()].flatMap(({ paths }) => paths), kept };
}

/** @type {(baker: typeof Baker, site: SiteFolder, folder: string) => string[]} */
const madePaths = (baker, site, folder) =>
  baker.MADE_FOLDERS.flatMap((one) => [...site.filesIn(`${folder}/${one}`)]).filter((path) => path.match(HASHED));

/**
 * Finds names in a file of any size and encoding, also in one that is not well-formed.
 *
 * @param {Iterable<Buffer>} chunks
 */
function* namesIn(chunks) {
  let text = '';
  for (const chunk of chunks) {
    text = text.slice(-OVERLAP_BYTES) + chunk.toString('latin1');
    for (const [name] of text.replaceAll('\0', '').matchAll(HASHED)) yield name;
  }
}

/**
 * Removes the recordings that are gone from the folder's list of hashes, and notes which files this site has.
 *
 * @type {(baker: typeof Baker, site: SiteFolder, folder: string) => void}
 */
export function updateRecord(baker, site, folder) {
  if (site.isReadOnly || !site.read(`${folder}/${RECORD}`)) return;
  const paths = madePaths(baker, site, folder).sort();
  const entries = Object.entries(readRecord(join(site.root, folder)));
  const kept = entries.filter(([name]) => !name.startsWith('recordings/') || paths.includes(`${folder}/${name}`));
  if (folder.includes('/')) kept.push([SITE_KEY + folder, paths.join().match(HASHED)?.join(' ') ?? '']);
  const record = recordFile(Object.fromEntries(kept));
  if (!site.read(`${folder}/${RECORD}`)?.equals(record)) site.write(`${folder}/${RECORD}`, record);
}
