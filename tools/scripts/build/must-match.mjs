// An update of a library or of the bundler can change the text that a plugin rewrites. The plugin would then do nothing, unnoticed.

/**
 * Makes a plugin that fails the build unless it has called `matched` for each of its patterns.
 *
 * @template {string | RegExp} Pattern
 * @param {Pattern[]} patterns
 * @param {(matched: (pattern: Pattern) => void) => Omit<import('vite').Plugin, 'buildStart' | 'writeBundle'>} create
 * @returns {import('vite').Plugin}
 */
export function mustMatch(patterns, create) {
  let unmatched = new Set(patterns);
  return {
    ...create((pattern) => void unmatched.delete(pattern)),
    buildStart() {
      unmatched = new Set(patterns);
    },
    writeBundle() {
      for (const pattern of unmatched)
        this.error(`${pattern} matches nothing in this build: adapt or remove the rewrite`);
    },
  };
}
