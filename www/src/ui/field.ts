/** A browser lays out all that is in a field, a thousand characters in a millisecond or so. */
const MOST_CHARACTERS = 8_000;
const BEGINNING = 200;

/**
 * What a field shows of a text that is there to be copied. A very long one is left to the button beside it: its beginning is seen,
 * but cannot be selected and taken for the whole. Without a clipboard, there is only the field.
 */
export function fieldFor(
  text: string | null,
  canCopy = 'clipboard' in navigator,
): { value: string; placeholder: string } {
  if (text === null || !canCopy || text.length <= MOST_CHARACTERS) return { value: text ?? '', placeholder: '' };
  return { value: '', placeholder: `${text.slice(0, BEGINNING)}…` };
}
