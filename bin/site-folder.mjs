// The folder of a built site. Nothing outside it is read or written, through a link either.

import { randomUUID } from 'node:crypto';
import {
  chmodSync,
  closeSync,
  fstatSync,
  lstatSync,
  mkdirSync,
  openSync,
  readdirSync,
  readFileSync,
  readSync,
  realpathSync,
  renameSync,
  statSync,
  unlinkSync,
  writeFileSync,
} from 'node:fs';
import { basename, dirname, isAbsolute, join, posix, relative, sep } from 'node:path';
import { brotliDecompressSync, gunzipSync, zstdDecompressSync } from 'node:zlib';
import { CommandError } from './command.mjs';
import { checkSize } from './input.mjs';

const PAGE = /\.html?$/i;
/** The name under which `write` makes a file. A run that is killed may leave one behind. */
const TEMPORARY = /^\.[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}\.tmp$/;
/** They are never published, and version control names each file that it has ever seen. */
const TOOL_FOLDERS = ['node_modules', '.git', '.hg', '.jj', '.svn'];
/** The codes of errors for a file that this user may not read. */
const PRIVATE = ['EACCES', 'EPERM'];
const CHUNK = Buffer.allocUnsafe(2 ** 16);

/** How a host's compressed copy of a file is read, by the extension that is added to the file's name. */
const UNPACKERS = new Map(
  Object.entries({ '.gz': gunzipSync, '.br': brotliDecompressSync, '.zst': zstdDecompressSync }),
);
const MAX_UNPACKED_BYTES = 16 * 2 ** 20;

/** @type {(path: string) => string[]} */
export const copiesOf = (path) => [...UNPACKERS.keys()].map((extension) => path + extension);

/** The file of which this would be a compressed copy, or else the same path. @type {(path: string) => string} */
export const originalOf = (path) => (UNPACKERS.has(posix.extname(path)) ? path.slice(0, path.lastIndexOf('.')) : path);

/** The message says what to do. Nothing has been written. */
export class BakeError extends CommandError {}

/**
 * @typedef {object} Listing
 * @property {string[]} pages The files with the name of a page.
 * @property {string[]} otherFiles The other regular files that are not hidden.
 * @property {string[]} temporary The files that a killed run has left behind.
 * @property {{ path: string, target: string }[]} links Those to a page or a folder of the site.
 * @property {string[]} excluded Hidden pages, and hidden folders and `node_modules` that have pages.
 * @property {{ path: string, reason: string }[]} unreadable Other pages and folders that are not read.
 */

/** Paths are relative to the folder, with slashes. */
export class SiteFolder {
  /** What a read-only folder has been asked to write, by path. @type {Map<string, Buffer>} */
  #unwritten = new Map();

  /**
   * @param {string} folder
   * @param {boolean} isReadOnly Nothing on the disk changes, but `read` and `chunks` return what would have been written.
   */
  constructor(folder, isReadOnly = false) {
    this.isReadOnly = isReadOnly;
    const found = statSync(folder, { throwIfNoEntry: false });
    if (!found) throw new BakeError(`there is no folder ${folder}: build your site first`);
    if (!found.isDirectory()) throw new BakeError(`${folder} is a file; name the folder of the built site`);
    this.root = realpathSync(folder);
  }

  /**
   * Accounts for every HTML file.
   *
   * @returns {Listing}
   */
  list() {
    /** @type {Listing} */
    const found = { pages: [], otherFiles: [], temporary: [], links: [], excluded: [], unreadable: [] };
    /** @type {(path: string, reason: string) => void} */
    const skip = (path, reason) => void found.unreadable.push({ path, reason });
    const folders = [''];
    for (const folder of folders) {
      for (const entry of readdirSync(join(this.root, folder), { withFileTypes: true })) {
        const path = posix.join(folder, entry.name);
        const isLink = entry.isSymbolicLink();
        if (entry.isFile() && TEMPORARY.test(entry.name)) found.temporary.push(path);
        if (entry.isFile() && !PAGE.test(path) && !entry.name.startsWith('.')) found.otherFiles.push(path);
        if (!PAGE.test(path) && !(isLink ? this.#stat(path) : entry)?.isDirectory()) continue;
        if (entry.name.startsWith('.') || entry.name === 'node_modules') {
          if (this.#hasPage(path)) found.excluded.push(path);
        } else if (entry.name.includes('\ufffd') && !this.#stat(path, lstatSync))
          skip(path, 'this name is not in UTF-8, so it is skipped; rename it');
        else if (entry.isDirectory()) folders.push(path);
        else if (entry.isFile()) found.pages.push(path);
        else if (!isLink) skip(path, 'this is not a regular file, so it is skipped');
        else if (this.#isInside(path)) found.links.push({ path, target: this.resolve(path) });
        else skip(path, 'this link leaves the site, and is not followed');
      }
    }
    for (const { path, target } of found.links) {
      if (!found.pages.includes(target) && !folders.includes(target))
        skip(path, `this link leads to ${target}, which is not baked`);
    }
    return { ...found, pages: found.pages.sort() };
  }

  /**
   * The path once all links are followed. Its end need not exist.
   *
   * @param {string} path
   * @returns {string}
   */
  resolve(path) {
    if (path.split('/')[0] === '..') return path;
    if (!this.#stat(path)) return posix.join(this.resolve(posix.dirname(path)), basename(path));
    return relative(this.root, realpathSync(join(this.root, path))).replaceAll(sep, '/');
  }

  /**
   * @param {string} path
   * @returns {Buffer | undefined} Undefined unless that is a file inside the site.
   */
  read(path) {
    const fromDisk = () =>
      this.#isInside(path) && this.#stat(path)?.isFile() ? readFileSync(join(this.root, path)) : undefined;
    return this.#unwritten.get(path) ?? unlessGone(fromDisk);
  }

  /**
   * The first bytes of a file from `list`.
   *
   * @param {string} path
   * @param {number} length
   */
  readStart(path, length) {
    const file = openSync(join(this.root, path), 'r');
    try {
      const start = Buffer.allocUnsafe(Math.min(length, fstatSync(file).size));
      return start.subarray(0, readSync(file, start));
    } finally {
      closeSync(file);
    }
  }

  /**
   * The original content of a compressed copy.
   *
   * @param {string} path A file from `filesIn`.
   * @returns {Buffer | undefined} Undefined if it is no such copy, is damaged, or is larger than any page.
   */
  unpack(path) {
    try {
      const unpacker = UNPACKERS.get(posix.extname(path));
      return unpacker?.(this.readStart(path, MAX_UNPACKED_BYTES), { maxOutputLength: MAX_UNPACKED_BYTES });
    } catch {
      return undefined;
    }
  }

  /**
   * The content of a file in pieces, each of which is valid until the next is read. A compressed copy is unpacked if it has replaced its
   * original. A file that is gone or private has no content, since it is not served either.
   *
   * @param {string} path A file from `list` or `filesIn`.
   * @returns {Generator<Buffer>}
   */
  *chunks(path) {
    const isOnlyCopy = originalOf(path) !== path && !this.#stat(originalOf(path));
    const whole = isOnlyCopy ? this.unpack(path) : this.#unwritten.get(path);
    if (whole) return yield whole;
    const file = unlessGone(() => openSync(join(this.root, path), 'r'), PRIVATE);
    if (file === undefined) return;
    try {
      for (let size = readSync(file, CHUNK); size > 0; size = readSync(file, CHUNK)) yield CHUNK.subarray(0, size);
    } finally {
      closeSync(file);
    }
  }

  /**
   * The paths of the regular files below a folder, hidden ones too. A folder that is missing, private or outside the site has none.
   *
   * @param {string} folder
   * @returns {Generator<string>}
   */
  *filesIn(folder) {
    if (!this.#isInside(folder) || !this.#stat(folder)?.isDirectory()) return;
    for (const entry of unlessGone(() => readdirSync(join(this.root, folder), { withFileTypes: true }), PRIVATE) ??
      []) {
      const path = posix.join(folder, entry.name);
      if (entry.isDirectory() && !TOOL_FOLDERS.includes(entry.name)) yield* this.filesIn(path);
      else if (entry.isFile() && !TEMPORARY.test(entry.name)) yield path;
    }
  }

  /**
   * Like `read`, for a file that a figure names. One over the size limit is refused before it is read.
   *
   * @param {string} path
   * @returns {Buffer | undefined}
   */
  readSource(path) {
    if (this.#isInside(path)) checkSize(this.#stat(path)?.size ?? 0, path);
    return this.read(path);
  }

  /**
   * Throws if a link would lead a file with this path out of the site.
   *
   * @param {string} path
   */
  checkWritable(path) {
    for (let folder = posix.dirname(path); folder !== '.'; folder = posix.dirname(folder)) {
      if (this.#stat(folder, lstatSync) && !this.#isInside(folder))
        throw new BakeError(`${join(this.root, folder)} is a link that leaves the site; choose another --folder`);
    }
  }

  /**
   * Replaces a file whole or not at all. A link in its place is replaced too, and not followed.
   *
   * @param {string} path
   * @param {Uint8Array} content
   */
  write(path, content) {
    this.checkWritable(path);
    if (this.isReadOnly) return void this.#unwritten.set(path, Buffer.from(content));
    const target = join(this.root, path);
    const before = this.#stat(path, lstatSync);
    mkdirSync(dirname(target), { recursive: true });
    const replace = () => {
      const temporary = join(dirname(target), `.${randomUUID()}.tmp`);
      try {
        writeFileSync(temporary, content, { flag: 'wx' });
        if (before?.isFile()) chmodSync(temporary, before.mode);
        renameSync(temporary, target);
        return true;
      } finally {
        // On Windows, the `rmSync` of some versions of Node fails silently if a path is not ASCII.
        unlessGone(() => unlinkSync(temporary));
      }
    };
    // Another run takes the temporary file for that of a killed run, and deletes it. It does that only once, at its end.
    if (!unlessGone(replace)) replace();
  }

  /** @param {string} path A file from `list` or `filesIn`. */
  delete(path) {
    if (!this.isReadOnly) unlessGone(() => unlinkSync(join(this.root, path)));
  }

  /**
   * @param {string} path
   * @param {(path: string) => import('node:fs').Stats} [stat]
   */
  #stat(path, stat = statSync) {
    try {
      return stat(join(this.root, path));
    } catch {
      return undefined;
    }
  }

  /**
   * Whether this is a page, or a folder with one. Links are not followed.
   *
   * @param {string} path
   * @returns {boolean}
   */
  #hasPage(path) {
    if (!this.#stat(path, lstatSync)?.isDirectory()) return PAGE.test(path);
    try {
      return readdirSync(join(this.root, path)).some((name) => this.#hasPage(`${path}/${name}`));
    } catch {
      // A private folder is not served either.
      return false;
    }
  }

  /** Whether it exists, and is in the site once all links are followed. @param {string} path */
  #isInside(path) {
    if (!this.#stat(path)) return false;
    const inner = relative(this.root, realpathSync(join(this.root, path)));
    return inner.split(sep)[0] !== '..' && !isAbsolute(inner);
  }
}

/**
 * Returns undefined if `work` misses a file, which another run may have deleted or renamed a moment ago.
 *
 * @template T
 * @param {() => T} work
 * @param {string[]} codes Further errors that have the same result.
 */
function unlessGone(work, codes = []) {
  try {
    return work();
  } catch (error) {
    if (['ENOENT', ...codes].includes(Object(error).code)) return undefined;
    throw error;
  }
}
