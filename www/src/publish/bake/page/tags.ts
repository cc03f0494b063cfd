// Writes HTML, without the parser.

import { escapeMarkup } from '../../../util/escape.js';
import type { Attributes } from '../../markdown/markup.js';

export const escaped = (text: string): string => escapeMarkup(text, '\r\n');

export function startTag(name: string, attributes: Attributes): string {
  const written = Object.entries(attributes).map(([key, value]) => (value ? ` ${key}="${escaped(value)}"` : ` ${key}`));
  return `<${name}${written.join('')}>`;
}
