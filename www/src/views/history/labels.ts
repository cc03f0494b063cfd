import type { OperationView } from '../../analysis/index.js';
import { fitted, widthOf } from '../../ui/graphics/letters.js';

/** A value that a key does not have. */
export const UNSET = '∅';

/** The short form of an operation and its result. It is the same in every language. */
export function brief({ kind, key, value, expected, matched, outcome }: OperationView, isLabel = false): string {
  switch (kind) {
    case 'get':
      return `${key} → ${outcome === 'ok' ? (value ?? UNSET) : '?'}`;
    case 'put':
      return isLabel ? key : `${key} = ${value ?? UNSET}`;
    case 'append':
      return `${key} += ${value}`;
    case 'cas':
      return `${key}: ${expected ?? UNSET} ⇒ ${value ?? UNSET}${matched === null ? '' : matched ? ' ✓' : ' ✗'}`;
    case 'delete':
      return `${key} = ${UNSET}`;
    case 'sync':
      return 'sync';
  }
}

const FONT_PX = 11;

export const labelPx = (text: string): number => widthOf(text, FONT_PX, 'monospace');

/** As much of a text as fits into a width, at the size of the labels. Fewer than three letters of it say nothing. */
export function shorten(text: string, width: number): string {
  const part = fitted(text, FONT_PX, width, 'monospace');
  return part === text || width >= labelPx('abc…') ? part : '';
}
