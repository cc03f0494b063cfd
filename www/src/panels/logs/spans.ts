import { contains, FOLD_COLUMNS, type Span } from './axis.js';

/**
 * The indexes that a window shows. Once it has moved past `agreed`, that index stays in view before a fold. The fold hides none of
 * the indexes in `needed`.
 */
export function spansOf(window: Span, agreed: number, needed: readonly number[]): Span[] {
  const { first, count } = window;
  const hidesNeeded = needed.some((index) => contains({ first, count: FOLD_COLUMNS }, index));
  if (first <= agreed || count < 2 * FOLD_COLUMNS || hidesNeeded) return [window];
  return [
    { first: agreed, count: FOLD_COLUMNS - 1 },
    { first: first + FOLD_COLUMNS, count: count - FOLD_COLUMNS },
  ];
}
