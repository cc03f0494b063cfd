// Markdown for the generated references.

/** A doc comment as one line. Rust's links (``[`Options`]``) become plain code, and `<` outside code stays text. */
export const inline = (/** @type {string} */ text = '') => prose(text).replace(/\s*\n\s*/g, ' ');

/** A doc comment with its paragraphs. */
export const prose = (/** @type {string} */ text = '') =>
  text.replace(/\[(`[^`]+`)\](?!\()/g, '$1').replace(/(`+)[^`]+\1|</g, (match) => (match === '<' ? '&lt;' : match));

/**
 * @param {string[]} head
 * @param {string[][]} rows
 */
export function table(head, rows) {
  const line = (/** @type {string[]} */ cells) => `| ${cells.map((cell) => cell.replaceAll('|', '\\|')).join(' | ')} |`;
  return [line(head), line(head.map(() => '---')), ...rows.map(line)].join('\n');
}
