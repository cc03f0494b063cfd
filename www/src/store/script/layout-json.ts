/** Longest line of a document. */
const WIDTH = 100;

/** Formats JSON so that any value that fits on one line stays on one. */
export const layOut = (value: unknown): string => lines(value, '');

function lines(value: unknown, indent: string): string {
  if (typeof value !== 'object' || value === null) return inLine(value);
  // The top-level fields and the script's lines each get their own line.
  const isTall = indent === '' || (indent === '  ' && Array.isArray(value) && typeof value[0] === 'object');
  const short = isTall ? null : inLine(value);
  if (short !== null && indent.length + short.length <= WIDTH) return short;
  const deeper = `${indent}  `;
  const parts: string[] = [];
  for (const [key, part] of Array.isArray(value) ? value.entries() : entries(value)) {
    const name = typeof key === 'string' ? `${JSON.stringify(key)}: ` : '';
    parts.push(deeper + name + lines(part, deeper));
  }
  if (parts.length === 0) return inLine(value);
  const [open, close] = Array.isArray(value) ? '[]' : '{}';
  return `${open}\n${parts.join(',\n')}\n${indent}${close}`;
}

function inLine(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(inLine).join(', ')}]`;
  if (typeof value !== 'object' || value === null) return JSON.stringify(value) ?? 'null';
  const parts = entries(value).map(([key, part]) => `${JSON.stringify(key)}: ${inLine(part)}`);
  return parts.length === 0 ? '{}' : `{ ${parts.join(', ')} }`;
}

function entries(value: object): [string, unknown][] {
  return Object.entries(value).filter(([, part]) => part !== undefined);
}
