// A module that two entries share gets a chunk of its own. The picture renderer shares dozens with the views, so importing it
// plainly would split the files that every figure loads.

const COPY = '?own-copy';

/**
 * Gives a module its own copy of the TypeScript modules and styles that it imports statically. Its callers must pass it only plain data.
 *
 * @param {string} path The module's id.
 * @returns {import('vite').Plugin}
 */
export const ownCopy = (path) => ({
  name: 'own-copy',
  apply: 'build',
  enforce: 'pre',
  async resolveId(source, importer, { kind }) {
    if (kind === 'dynamic-import' || !(importer === path || importer?.endsWith(COPY))) return null;
    const resolved = await this.resolve(source, importer.replace(COPY, ''));
    if (resolved?.id.endsWith('.css?inline')) return resolved.id + COPY.replace('?', '&');
    return resolved?.id.endsWith('.ts') ? resolved.id + COPY : resolved;
  },
});
