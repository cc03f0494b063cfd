// Stamps remember from which inputs something was built, so that nothing is built twice.

import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { listFolder } from './folders.mjs';
import { at, root, target } from './paths.mjs';

const UNTRACKED = new Set(['node_modules', 'target', 'dist', 'generated', '.git']);

/** All files under a path, sorted. A missing input is an error, because its stamp would never become stale. */
function filesUnder(path) {
  if (!existsSync(path)) throw new Error(`the build names ${relative(root, path)} as an input, which does not exist`);
  if (!statSync(path).isDirectory()) return [path];
  return listFolder(path)
    .filter((name) => !UNTRACKED.has(name))
    .flatMap((name) => filesUnder(join(path, name)));
}

/** A hash over names and contents of everything under `paths` (relative to the root), and over `facts`. */
export function fingerprint(paths, facts = []) {
  const hash = createHash('sha256');
  for (const fact of facts) hash.update(`${fact}\0`);
  for (const file of paths.flatMap((path) => filesUnder(at(path)))) {
    hash
      .update(`${relative(root, file)}\0`)
      .update(readFileSync(file))
      .update('\0');
  }
  return hash.digest('hex');
}

const stampFile = (name) => join(target, 'stamps', name);

/** Whether the last successful build of `name` had this fingerprint and its outputs are still there. */
export function isCurrent(name, print, outputs) {
  const file = stampFile(name);
  return existsSync(file) && readFileSync(file, 'utf8') === print && outputs.every((output) => existsSync(output));
}

/** Makes the next build of `name` run, whatever its inputs are. @param {string} name */
export const forget = (name) => rmSync(stampFile(name), { force: true });

/**
 * Does the work of a build and then writes its stamp. There is no stamp meanwhile, so what fails or is interrupted is repeated.
 *
 * @param {string} name
 * @param {string} print
 * @param {() => unknown} work
 */
export async function rebuild(name, print, work) {
  forget(name);
  await work();
  mkdirSync(join(target, 'stamps'), { recursive: true });
  writeFileSync(stampFile(name), print);
}
