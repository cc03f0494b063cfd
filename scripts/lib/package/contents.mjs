// Which files of dist/ go into the tarball, and which of those `raft-playground copy` writes. The rest is the site.

import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { dist } from '../paths.mjs';

/** Files with stable names that a page with figures needs. */
const FOR_PAGES = [
  'raft-playground.js',
  'raft-playground.css',
  'raft-contrast.js',
  'embed.html',
  'embed-resize.js',
  'raft_wasm_bg.wasm',
  'raft_workshop_bg.wasm',
  'raft-playground-licenses.txt',
];
const FOR_PROGRAMS = ['engine.js', 'devtools.js', 'workshop.js', 'node.js', 'raft_node_bg.wasm', 'raft_debug_bg.wasm'];
const FOR_TOOLS = ['bundlers/**', 'types/**', 'custom-elements.json', 'copied-files.json'];

export function writeContents() {
  writeFileSync(join(dist, 'copied-files.json'), `${JSON.stringify(withImports(FOR_PAGES), null, 2)}\n`);
  const code = withImports([...FOR_PAGES, ...FOR_PROGRAMS]);
  const maps = code.map((file) => `${file}.map`).filter((file) => existsSync(join(dist, file)));
  const packed = [...code, ...maps, ...FOR_TOOLS];
  // `files` in package.json cannot tell the library's chunks from the site's: their names are hashed.
  writeFileSync(join(dist, '.npmignore'), ['*', ...packed.map((file) => `!/${file}`), ''].join('\n'));
}

/**
 * These files and all scripts and assets that they name, directly or not.
 *
 * @param {string[]} roots
 */
function withImports(roots) {
  const assets = readdirSync(join(dist, 'assets')).filter((name) => !name.endsWith('.map'));
  const stable = readdirSync(dist).filter((name) => /\.(js|css|svg)$/.test(name));
  const found = new Set(roots);
  for (const file of found) {
    if (!/\.(js|css|html)$/.test(file)) continue;
    const text = readFileSync(join(dist, file), 'utf8');
    for (const name of assets) if (text.includes(name)) found.add(`assets/${name}`);
    for (const name of stable) if (text.includes(`./${name}`)) found.add(name);
  }
  return [...found].sort();
}
