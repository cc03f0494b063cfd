// The versions of Node that the commands support.

/**
 * What to say on a Node that is not supported.
 *
 * @param {string} version
 * @param {string} range As in package.json, such as `>=26`.
 * @returns {string | undefined} Nothing for a supported version.
 */
export function nodeAdvice(version, range) {
  const oldest = Number(range.replace('>=', ''));
  if (Number.parseInt(version, 10) >= oldest) return;
  return `this is Node ${version}, which is not supported: install Node ${oldest} or later`;
}
