// Reads the values of a server's state back from the text of a ring, as a reader would.

const SERVERS = /(All servers|S\d+(?:(?:, |–)S\d+)*): /;

/** The texts such as `x = 1` that the server `id` has in the lines `beside` it, or in those of the shared `note`. */
export function shownValues(id: number, beside: readonly string[], note: readonly string[]): string[] {
  const includesIt = (servers = '') =>
    servers === 'All servers' ||
    [...servers.matchAll(/S(\d+)(?:–S(\d+))?/g)].some(
      ([, first, last = first]) => Number(first) <= id && id <= Number(last),
    );
  const parts = note.join(' ').split(SERVERS);
  const shared = parts.filter((_, i) => i % 2 === 0 && includesIt(parts[i - 1]));
  return [beside.join('·').replaceAll(' =·', ' = '), ...shared]
    .flatMap((text) => text.split('·'))
    .map((text) => text.trim().replace(/ …$/, ''))
    .filter((text) => text.includes(' = '));
}
