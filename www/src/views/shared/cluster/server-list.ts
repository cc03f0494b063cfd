/** Lists servers by name. Three or more consecutive servers with default names become a range, such as `S1–S3`. */
export function serverList(ids: readonly number[], nameOf: (id: number) => string): string {
  const isPlain = (id: number) => ids.includes(id) && nameOf(id) === `S${id}`;
  return ids
    .toSorted((a, b) => a - b)
    .map((id) => ([id - 1, id, id + 1].every(isPlain) ? '–' : nameOf(id)))
    .join(', ')
    .replace(/(, –)+, /g, '–');
}
