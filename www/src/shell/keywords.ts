// Checks the attributes whose value is one of a few keywords.

import { closestName } from '../engine/spelling.js';
import { KEYWORD_ATTRIBUTES, normalValue } from '../scenario/presentation/attribute-values.js';
import { pageError } from '../scenario/reasons.js';
import { TABS } from '../store/tabs.js';

export const KEYWORDS: Record<(typeof KEYWORD_ATTRIBUTES)[number], readonly string[]> = {
  controls: ['none', 'full'],
  layout: ['sandbox', 'lab', 'lesson'],
  tab: [...TABS.sandbox, ...TABS.lab],
  theme: ['dark', 'light', 'auto'],
  loading: ['eager', 'lazy'],
};

/** What published pages may also have. It is read, and never offered. */
const PUBLISHED: Record<string, string> = { controls: 'mini', tab: 'author' };

export const isKeyword = (option: keyof typeof KEYWORDS, word: string): boolean =>
  KEYWORDS[option].includes(word) || PUBLISHED[option] === word;

/** Throws for an unknown keyword. An empty value is the default. */
export function checkKeywords(attribute: (name: string) => string | null | undefined): void {
  for (const option of KEYWORD_ATTRIBUTES) {
    const got = normalValue(option, attribute(option) ?? null);
    const known = KEYWORDS[option];
    if (!got || isKeyword(option, got)) continue;
    const suggestion = closestName(got, known);
    throw pageError('noSuchKeyword', { option, got, known: known.join(', '), suggestion }, { option, suggestion });
  }
}
