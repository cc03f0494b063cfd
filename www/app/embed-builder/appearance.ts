// The language and the theme that the preview shows: the figure's own, or else those of this page.

import type { Language } from '../../src/util/language.js';
import type { Figure } from '../embed/figure.js';

export type Appearance = Record<'lang' | 'theme', string>;

const DARK_SYSTEM = '(prefers-color-scheme: dark)';

export function appearanceOf(figure: Figure, pageLanguage: Language): Appearance {
  return { lang: figure.attributes.lang || pageLanguage, theme: figure.attributes.theme || themeOf(figure) };
}

/** The colours of the preview. The theme `auto` follows the system. */
export function themeOf({ attributes }: Figure): string {
  const chosen = attributes.theme?.toLowerCase() || document.documentElement.dataset.theme;
  return chosen === 'dark' || (chosen !== 'light' && matchMedia(DARK_SYSTEM).matches) ? 'dark' : 'light';
}

export function onThemeChange(listener: () => void): void {
  matchMedia(DARK_SYSTEM).addEventListener('change', listener);
  new MutationObserver(listener).observe(document.documentElement, { attributeFilter: ['data-theme'] });
}
