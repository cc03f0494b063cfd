// A browser learns of an import only when the importing file has arrived, so each level of imports costs a round of requests.

import { posix } from 'node:path';

/** @typedef {Record<string, { fileName: string, imports: string[], moduleIds: string[] }>} Chunks */

/**
 * Makes each chunk name its indirect imports too. They come last, so the order of evaluation and the source map stay as they are.
 * The chunk of www/src/element/preload.ts also gets the function `importViewChunks`.
 *
 * @type {import('vite').Plugin}
 */
export const flatImports = {
  name: 'flat-imports',
  apply: 'build',
  renderChunk(code, { fileName, imports, isEntry, isDynamicEntry }, _, { chunks }) {
    const pathOf = (/** @type {string} */ name) => `"./${posix.relative(posix.dirname(fileName), name)}"`;
    const own = [fileName, ...allImports(chunks, fileName)];
    const indirect =
      isEntry || isDynamicEntry ? own.filter((name) => name !== fileName && !imports.includes(name)) : [];
    const lines = indirect.map((name) => `\nimport ${pathOf(name)};`);
    if (chunkOf(chunks, 'element/preload') === fileName) {
      const view = allImports(chunks, chunkOf(chunks, 'shell/recorded-figure')).filter((name) => !own.includes(name));
      const moves = allImports(chunks, chunkOf(chunks, 'shell/playable')).filter(
        (name) => ![...own, ...view].includes(name),
      );
      const calls = (/** @type {string[]} */ names) => `[${names.map((name) => `import(${pathOf(name)})`)}]`;
      lines.push(
        `\nfunction importViewChunks(isPlayable) { return ${calls(view)}.concat(isPlayable ? ${calls(moves)} : []); }`,
      );
    }
    return lines.length > 0 ? { code: code + lines.join(''), map: null } : null;
  },
};

/**
 * The chunks that a chunk imports at once, directly or not.
 *
 * @param {Chunks} chunks By file name.
 * @param {string} fileName
 */
export function allImports(chunks, fileName) {
  const all = new Set(chunks[fileName]?.imports);
  for (const name of all) for (const next of chunks[name]?.imports ?? []) all.add(next);
  return [...all].filter((name) => name in chunks && name !== fileName);
}

/** The name of the chunk with this module of www/src, or `''` if the bundle lacks it. @type {(chunks: Chunks, module: string) => string} */
const chunkOf = (chunks, module) =>
  Object.values(chunks).find(({ moduleIds }) => moduleIds.some((id) => id.endsWith(`/www/src/${module}.ts`)))
    ?.fileName ?? '';
