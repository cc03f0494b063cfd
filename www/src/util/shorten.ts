/** Keys and values up to this length are always shown whole. */
export const MAX_LENGTH = 14;

/** A long text loses its middle, because values often differ only at one end. */
export function shorten(text: string, length = MAX_LENGTH): string {
  const letters = [...text];
  const half = length / 2 - 1;
  return letters.length <= length ? text : `${letters.slice(0, half).join('')}…${letters.slice(-half).join('')}`;
}
