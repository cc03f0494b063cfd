import type { Language } from '../src/i18n/index.js';
import barStrings from './bar-strings.json';

/** The user's choice is stored in this browser, and goes into no link. */
const KEY = 'raft-playground-language';

/** The page's texts in another language, by the name in `data-t` or `data-t-label`. */
export type SiteWords = Record<string, string>;

/** The value of `lang` for each language. */
const TAGS: Record<Language, string> = { en: 'en', zh: 'zh-Hans' };
const LANGUAGES = Object.keys(TAGS) as Language[];

/** The page is written in English; any other language is downloaded on demand. */
const WORDS: Record<Language, () => Promise<SiteWords>> = {
  en: async () => ({}),
  zh: async () => (await import('./zh.js')).zh,
};

/** `isWanted` tells whether the language is still the chosen one. */
export type LanguageListener = (language: Language, tag: string, isWanted: () => boolean) => void;

/** Shows `scope` in the chosen language, and calls `onChange` with the first one and each later one. */
export function followLanguage(
  select: HTMLSelectElement | null,
  onChange: LanguageListener,
  scope: HTMLElement = document.documentElement,
): void {
  const texts = [...scope.querySelectorAll<HTMLElement>('[data-t]')].map((node) => [node, node.textContent] as const);
  const labels = [...scope.querySelectorAll<HTMLElement>('[data-t-label]')].map(
    (node) => [node, node.ariaLabel] as const,
  );
  let latest: Language;
  const show = async (language: Language) => {
    latest = language;
    if (select) select.value = language;
    scope.lang = TAGS[language];
    onChange(language, TAGS[language], () => language === latest);
    // If the download fails, the page keeps its English.
    const words: SiteWords = { ...barStrings[language], ...(await WORDS[language]().catch(() => ({}))) };
    if (language !== latest) return;
    for (const [node, english] of texts) node.textContent = words[node.dataset.t ?? ''] ?? english;
    for (const [node, english] of labels) node.ariaLabel = words[node.dataset.tLabel ?? ''] ?? english;
  };
  void show(choose(read(), navigator.languages));
  select?.addEventListener('change', () => {
    void show(known(select.value) ?? 'en');
    try {
      localStorage.setItem(KEY, latest);
    } catch {
      // Without storage, the choice lasts for this visit.
    }
  });
}

/** The stored choice, or else the first of the browser's languages that the site has. */
export function choose(stored: string | null, preferred: readonly string[]): Language {
  return known(stored) ?? preferred.map(known).find((language) => language !== null) ?? 'en';
}

function known(tag: string | null): Language | null {
  return LANGUAGES.find((language) => language === tag?.toLowerCase().split('-')[0]) ?? null;
}

function read(): string | null {
  try {
    return localStorage.getItem(KEY);
  } catch {
    return null;
  }
}
