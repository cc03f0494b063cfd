/** Users read and edit some of the markup, so these keep their familiar names. */
const ENTITIES: Record<string, string> = { '&': '&amp;', '<': '&lt;', '>': '&gt;', '"': '&quot;' };

/** Escapes HTML or XML text, or an attribute value in double quotes. The characters in `also` are escaped too. */
export function escapeMarkup(text: string, also = ''): string {
  return [...`&<>"${also}`].reduce(
    (result, sign) => result.replaceAll(sign, ENTITIES[sign] ?? `&#${sign.charCodeAt(0)};`),
    text,
  );
}
