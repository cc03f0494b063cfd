// The language and the theme that the preview shows: the figure's own, or else those of this page.

import type { Language } from '../../src/util/language.js';
import type { Figure } from '../embed/figure.js';

export type Appearance = Record<'lang' | 'theme', string>;

const DARK_SYSTEM = '(prefers-color-scheme: dark)';

export function appearanceOf({ attributes }: Figure, pageLanguage: Language): Appearance {
  const chosen = document.documentElement.dataset.theme;
  const isDark = chosen === 'dark' || (chosen !== 'light' && matchMedia(DARK_SYSTEM).matches);
  return { lang: attributes.lang || pageLanguage, theme: attributes.theme || (isDark ? 'dark' : 'light') };
}

export function onThemeChange(listener: () => void): void {
  matchMedia(DARK_SYSTEM).addEventListener('change', listener);
  new MutationObserver(listener).observe(document.documentElement, { attributeFilter: ['data-theme'] });
}
