// Go's build overlay: files that the compiler reads in place of those on disk.

import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { GoTestError, UnusableGoError } from './errors.mjs';

/** @import { Go } from './toolchain.mjs' */
/** @typedef {Map<string, string>} Overlay The text for each absolute path. */
/** @typedef {{ before?: string, after?: string, replace?: string, insert: string }} Patch It keeps the line numbers. */

const RUNTIME = fileURLToPath(new URL('./runtime', import.meta.url));

/** @type {(go: Go) => Overlay} */
export function runtimeOverlay(go) {
  /** @type {Overlay} */
  const overlay = new Map();
  for (const name of readdirSync(RUNTIME).filter((name) => /^\w+\.go$/.test(name)))
    overlay.set(join(go.root, 'src/runtime', `sim_${name}`), readFileSync(join(RUNTIME, name), 'utf8'));
  // The standard library's locks are recognised by their path. Go's cache ignores GOROOT, and without this constant it
  // would mix in packages that were compiled for another installation of the same version.
  const root = `package runtime\n\nconst SimRoot = ${JSON.stringify(go.root)}\n`;
  overlay.set(join(go.root, 'src/runtime/sim_root.go'), root);
  /** @type {{ files: Record<string, Patch[]> }[]} */
  const groups = JSON.parse(readFileSync(join(RUNTIME, 'patches.json'), 'utf8'));
  for (const [file, patches] of groups.flatMap(({ files }) => Object.entries(files))) {
    const path = join(go.root, 'src', file);
    let text = overlay.get(path) ?? (existsSync(path) ? readFileSync(path, 'utf8') : '');
    for (const { before = '', after = '', replace = '', insert } of patches) {
      const anchor = before || after || replace;
      if (text.split(anchor).length !== 2)
        throw new UnusableGoError(
          `go-test cannot patch ${go.version}: ${file} should contain ${JSON.stringify(anchor)} once`,
        );
      text = text.replace(anchor, after + insert + before);
    }
    overlay.set(path, text);
  }
  return overlay;
}

/**
 * Like `text.replace`, but throws `problem` unless the anchor occurs exactly once.
 *
 * @type {(text: string, anchor: string | RegExp, replacement: string, problem: string) => string}
 */
export function replaceOnce(text, anchor, replacement, problem) {
  const count =
    typeof anchor === 'string'
      ? text.split(anchor).length - 1
      : text.match(new RegExp(anchor, `${anchor.flags.replace('g', '')}g`))?.length;
  if (count !== 1) throw new GoTestError(problem);
  return text.replace(anchor, replacement);
}

/**
 * Returns the file for Go's `-overlay` flag. The copy of a file is at its own path below `folder`.
 *
 * @type {(overlay: Overlay, folder: string) => string}
 */
export function writeOverlay(overlay, folder) {
  /** @type {Record<string, string>} */
  const copies = {};
  for (const [path, text] of overlay) {
    const copy = join(folder, path);
    mkdirSync(dirname(copy), { recursive: true });
    writeFileSync(copy, text);
    copies[path] = copy;
  }
  const file = join(folder, 'overlay.json');
  writeFileSync(file, JSON.stringify({ Replace: copies }));
  return file;
}
