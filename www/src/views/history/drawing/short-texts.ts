// Shortens the keys and values of a history, so that different ones still look different.

import type { OperationView } from '../../../analysis/index.js';
import { abridged, OMITTED } from '../../../ui/graphics/abridge.js';
import { graphemes } from '../../../util/graphemes.js';
import { shorten } from '../../../util/shorten.js';

/** Returns an operation with its key and values shortened to about `length` characters. */
export type Shortener = (view: OperationView, length: number) => OperationView;

/** `views` are the operations that are drawn together. */
export function shortenerOf(views: readonly OperationView[]): Shortener {
  const key = among(views.map((view) => view.key));
  const value = among(views.flatMap((view) => [view.value ?? [], view.expected ?? []].flat()));
  return (view, length) => ({
    ...view,
    key: key(view.key, length),
    value: view.value && value(view.value, length),
    expected: view.expected && value(view.expected, length),
  });
}

function among(texts: readonly string[]): (text: string, length: number) => string {
  const byLength = new Map<number, Map<string, string>>();
  return (text, length) => {
    const forms = byLength.get(length) ?? distinctForms([...new Set(texts)].sort(), length);
    byLength.set(length, forms);
    return forms.get(text) ?? shorten(text, length);
  };
}

/** Long texts lose their middle. If two of them then look alike, each keeps the place where it differs, and grows if it must. */
function distinctForms(sorted: readonly string[], length: number): Map<string, string> {
  let forms = sorted.map((text) => shorten(text, length));
  for (let limit = length; new Set(forms).size < forms.length || hasEmptyForm(forms, sorted); limit *= 1.5) {
    const fits = (part: string) => graphemes(part).length <= limit;
    // In sorted order, the texts that share the longest start with a text are its neighbours.
    forms = sorted.map((text, i) => abridged(text, fits, sorted.slice(Math.max(0, i - 1), i + 2)));
  }
  return new Map(sorted.map((text, i) => [text, forms[i] as string]));
}

const hasEmptyForm = (forms: readonly string[], texts: readonly string[]): boolean =>
  forms.some((form, i) => form === OMITTED && texts[i] !== OMITTED);
