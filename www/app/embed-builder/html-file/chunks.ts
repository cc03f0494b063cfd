// Rewrites the imports of the built chunks for runtime.js. An import map would be simpler, but Firefox ignores one once a host
// has added a module script to the file.

import { FigureFileError } from './format.js';

const STATIC_IMPORT = /\b(from|import) ?"\.\.?\/(?:assets\/)?([\w.-]+\.js)"/g;
const LAZY_IMPORT = /\bimport\(["`]\.\.?\/(?:assets\/)?([\w.-]+\.js)["`]\)/g;
/** The engine tries this before it fetches a file: see tools/scripts/build/package/bundlers.mjs. */
const FROM_BUNDLER = /\bimport\(["`]raft-playground\/internal\/(\w+)["`]\)/g;
/** The files that it asks for in this way. */
const BINARIES = { engine: /^raft_wasm_bg\./, workshop: /^raft_workshop_bg\./, worker: /\/raft-worker-/ };

export type Bytes = Uint8Array<ArrayBuffer>;

export interface Chunks {
  /** By file name, without a folder. */
  modules: Record<string, string>;
  binaries: Record<string, Bytes>;
}

/** @throws {FigureFileError} If the files are of different builds, as when the offline cache is behind the site. */
export function linkChunks(files: (readonly [path: string, bytes: Bytes])[]): Chunks {
  const chunks: Chunks = { modules: {}, binaries: {} };
  const imported: string[] = [];
  for (const [path, bytes] of files) {
    const [binary] = Object.entries(BINARIES).find(([, pattern]) => pattern.test(path)) ?? [];
    if (binary) chunks.binaries[binary] = bytes;
    else
      chunks.modules[path.replace('assets/', '')] = new TextDecoder()
        .decode(bytes)
        .replace(/\n\/\/# sourceMappingURL=.*/, '')
        .replace(STATIC_IMPORT, (_, keyword: string, name: string) => {
          imported.push(name);
          return `${keyword}"raft-chunk:${name}"`;
        })
        .replace(LAZY_IMPORT, 'raftImport("$1")')
        .replace(FROM_BUNDLER, 'raftBytes("$1")');
  }
  if (!imported.every((name) => name in chunks.modules)) throw new FigureFileError('outdatedParts');
  return chunks;
}
