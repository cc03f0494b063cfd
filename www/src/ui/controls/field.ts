/** Browsers lay out the whole value of a field, at about 1 ms per thousand characters. */
const MOST_CHARACTERS = 8_000;
const BEGINNING = 200;

/**
 * The content of a copy field. A very long text is shown as a truncated placeholder, which cannot be selected by mistake,
 * and is copied by the button. Without a clipboard the field always holds the whole text.
 */
export function fieldFor(
  text: string | null,
  canCopy = 'clipboard' in navigator,
): { value: string; placeholder: string } {
  if (text === null || !canCopy || text.length <= MOST_CHARACTERS) return { value: text ?? '', placeholder: '' };
  return { value: '', placeholder: `${text.slice(0, BEGINNING)}…` };
}
