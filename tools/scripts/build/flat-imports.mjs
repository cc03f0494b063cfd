// A browser learns of an import only when the importing file has arrived, so each level of imports costs a round of requests.

import { posix } from 'node:path';

/**
 * Makes each chunk name its indirect imports too. They come last, so the order of evaluation and the source map stay as they are.
 *
 * @type {import('vite').Plugin}
 */
export const flatImports = {
  name: 'flat-imports',
  apply: 'build',
  renderChunk(code, { fileName, imports, isEntry, isDynamicEntry }, _, { chunks }) {
    if (!isEntry && !isDynamicEntry) return null;
    const all = new Set(imports);
    for (const name of all) for (const next of chunks[name]?.imports ?? []) all.add(next);
    const indirect = [...all].filter((name) => name in chunks && name !== fileName && !imports.includes(name));
    const lines = indirect.map((name) => `\nimport "./${posix.relative(posix.dirname(fileName), name)}";`);
    return { code: code + lines.join(''), map: null };
  },
};
