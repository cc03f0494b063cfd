import { pause } from '../src/engine/pause.js';
import type { Language } from '../src/i18n/index.js';
import { nextPicture } from './next-picture.js';
import { restyle } from './restyle.js';

/** The language of the site: the browser's at first, then the reader's choice, kept in this browser and in no link. */
const KEY = 'raft-playground-language';

/** Words of the page in another language than the one it is written in, by the name in `data-t`. */
export type SiteWords = Record<string, string>;

/** What the attribute `lang` says. */
const TAGS: Record<Language, string> = { en: 'en', zh: 'zh-Hans' };
const LANGUAGES = Object.keys(TAGS) as Language[];
/** What each language is called in itself. */
const NAMES: Record<Language, string> = { en: 'English', zh: '简体中文' };

/** The page is written in English; any other language is fetched when it is asked for. */
const WORDS: Record<Language, (() => Promise<SiteWords>) | null> = {
  en: null,
  zh: async () => (await import('./zh.js')).zh,
};

/**
 * Follows the control, and says the whole page in its language.
 *
 * `onChange` is called with each language, and what `lang` says for it: with the first one at once, so that others can fetch their words
 * meanwhile, and with a later one after the page has turned to it, since a browser has enough to do with one of them. `isWanted` tells
 * whether the reader has not chosen another one since.
 */
export function followLanguage(
  select: HTMLSelectElement | null,
  onChange: (language: Language, tag: string, isWanted: () => boolean) => void,
): void {
  const page = new Page(document);
  const first = choose(read(), navigator.languages);
  let latest = first;
  /** `false`: its words cannot be had, or the reader has chosen another one meanwhile. */
  const say = async (language: Language) => {
    const words = await Promise.resolve(WORDS[language]?.() ?? null).catch(() => undefined);
    if (words === undefined || language !== latest) return false;
    await page.say(words, TAGS[language]);
    return language === latest;
  };
  page.turnTo(TAGS[first]);
  void say(first);
  onChange(first, TAGS[first], () => first === latest);
  if (!select) return;
  // To find letters for every language takes a while, and has no part in the first picture.
  void nextPicture().then(() => {
    select.replaceChildren(...LANGUAGES.map(optionFor));
    select.value = latest;
  });
  const change = async (language: Language) => {
    const isSaid = await say(language);
    await nextPicture();
    if (isSaid) page.turnTo(TAGS[language]);
    await nextPicture();
    const isWanted = () => language === latest;
    if (isWanted()) onChange(language, TAGS[language], isWanted);
  };
  select.addEventListener('change', () => {
    latest = known(select.value) ?? 'en';
    void change(latest);
    try {
      localStorage.setItem(KEY, latest);
    } catch {
      // Storage may be forbidden; the choice then lasts for this visit.
    }
  });
}

function optionFor(language: Language): HTMLOptionElement {
  const option = new Option(NAMES[language], language);
  option.lang = TAGS[language];
  return option;
}

/** The stored choice, or else the first of the browser's languages that the site speaks. */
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

/** Every element with `data-t`, and what it said in English. */
class Page {
  readonly #root: HTMLElement;
  /** What it says, `null`: what it was written with. */
  #words: SiteWords | null = null;
  readonly #texts: [element: Element, english: string][];
  readonly #labels: [element: Element, english: string][];

  constructor({ documentElement: root }: Document) {
    this.#root = root;
    this.#texts = [...root.querySelectorAll('[data-t]')].map((element) => [element, written(element)]);
    this.#labels = [...root.querySelectorAll('[data-t-label]')].map((element) => [
      element,
      element.getAttribute('aria-label') ?? '',
    ]);
  }

  /**
   * Sets the language of the whole, for which a browser looks at the styles of every element again: that is enough for one picture.
   * Texts that were not said in it yet keep theirs, or it would look for letters for all of them, and in vain.
   */
  turnTo(tag: string): void {
    if (tag === this.#root.lang) return;
    for (const [element] of this.#texts) element.setAttribute('lang', element.getAttribute('lang') ?? this.#root.lang);
    void restyle(() => this.#root.setAttribute('lang', tag));
  }

  async say(words: SiteWords | null, tag: string): Promise<void> {
    if (words === this.#words) return;
    this.#words = words;
    for (const [element, english] of this.#texts) {
      await pause();
      // The reader may have chosen another one meanwhile.
      if (words !== this.#words) return;
      write(element, words?.[element.getAttribute('data-t') ?? ''] ?? english);
      element.setAttribute('lang', tag);
      // It looks for the letters now, and not together with the picture.
      element.getBoundingClientRect();
    }
    for (const [element, english] of this.#labels)
      element.setAttribute('aria-label', words?.[element.getAttribute('data-t-label') ?? ''] ?? english);
  }
}

/** What an element says; a child element is written in braces. */
export function written(element: Element): string {
  return [...element.childNodes]
    .map((node) => (node.nodeType === Node.ELEMENT_NODE ? `{${node.textContent}}` : (node.textContent ?? '')))
    .join('');
}

/** Makes an element say a text. What stands in braces goes into its children, one after the other. */
export function write(element: Element, text: string): void {
  const children = [...element.children];
  const parts = text.split(/[{}]/);
  element.replaceChildren(
    ...parts.map((part, i) => {
      const child = i % 2 === 1 ? children.shift() : undefined;
      if (!child) return part;
      child.textContent = part;
      return child;
    }),
  );
}
