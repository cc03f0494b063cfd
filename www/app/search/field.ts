// The search field of the site bar: a combobox whose options are links.

import type { Language } from '../../src/i18n/index.js';
import { isComposing } from '../../src/util/key-event.js';
import { BAR_STRINGS } from '../bar-strings.mjs';
import { fiveMinutesUrl, learnUrl, urlOf } from '../learn-url.js';
import type { Hit } from './search.js';

const loadSearch = () => import('./lesson-index.js').catch(() => null);

export function startSearchField(root: HTMLElement, language: () => Language): void {
  const input = root.querySelector('input') as HTMLInputElement;
  const list = root.querySelector('[role="listbox"]') as HTMLElement;
  const status = root.querySelector('[role="status"]') as HTMLElement;
  let options: HTMLAnchorElement[] = [];
  let active = 0;

  function activate(index: number): void {
    active = (index + options.length) % options.length;
    for (const [i, option] of options.entries()) option.ariaSelected = String(i === active);
    input.setAttribute('aria-activedescendant', options[active]?.id ?? '');
    options[active]?.scrollIntoView({ block: 'nearest' });
  }

  function show(entries: Hit[], message = ''): void {
    options = entries.map((entry) => optionFor(entry, language()));
    list.replaceChildren(...options);
    list.hidden = options.length === 0;
    input.ariaExpanded = String(!list.hidden);
    status.textContent = message;
    activate(0);
  }

  async function update(): Promise<void> {
    const index = await loadSearch();
    if (document.activeElement !== input) return;
    const t = BAR_STRINGS[language()];
    if (input.value.trim() === '') return show([]);
    if (!index) return show([], t.searchFailed);
    const { entries, onlyCommonWords } = index.search(input.value);
    if (entries.length > 0) show(entries, onlyCommonWords ? t.searchCommon : '');
    else show([manualSearch(input.value.trim())], onlyCommonWords ? t.searchCommonEmpty : t.searchEmpty);
  }

  input.addEventListener('focus', update);
  input.addEventListener('input', update);
  input.addEventListener('blur', () => show([]));
  input.addEventListener('keydown', async (event) => {
    if (isComposing(event)) return;
    if (event.key === 'ArrowDown' || event.key === 'ArrowUp') {
      event.preventDefault();
      if (list.hidden) void update();
      else activate(active + (event.key === 'ArrowDown' ? 1 : -1));
    } else if (event.key === 'Enter') {
      if (list.hidden) await update();
      options[active]?.click();
    } else if (event.key === 'Escape') {
      if (list.hidden) input.value = '';
      show([]);
    }
  });
  // The field keeps the focus, or the list would close before the click.
  list.addEventListener('mousedown', (event) => event.preventDefault());
  // A result may be on this page.
  list.addEventListener('click', () => setTimeout(() => input.blur()));
  addEventListener('hashchange', () => input.blur());
}

/** The manual has an index of its own. */
const manualSearch = (query: string): Hit => ({
  kind: 'page',
  id: `docs/#${new URLSearchParams({ search: query })}`,
  title: { en: BAR_STRINGS.en.searchManual, zh: BAR_STRINGS.zh.searchManual },
  detail: { en: query, zh: query },
});

function hrefOf(kind: Hit['kind'], id: string, language: Language): string {
  // The bar's links to the Sandbox and the Lab keep the current run.
  if (kind === 'page')
    return document.querySelector<HTMLAnchorElement>(`.site-bar [data-layout="${id.slice(1)}"]`)?.href ?? urlOf(id);
  if (kind === 'article') return fiveMinutesUrl(language);
  return kind === 'lesson' ? learnUrl(id, language) : `${learnUrl('glossary', language)}#${id}`;
}

function optionFor({ kind, id, title, detail }: Hit, language: Language): HTMLAnchorElement {
  const line = (tag: string, textContent: string) => Object.assign(document.createElement(tag), { textContent });
  const option = Object.assign(document.createElement('a'), {
    id: `search-${kind}-${id}`,
    href: hrefOf(kind, id, language),
    role: 'option',
    tabIndex: -1,
  });
  const prefix = kind === 'term' ? `${BAR_STRINGS[language].glossary} · ` : '';
  option.append(line('span', title[language]), line('small', prefix + detail[language]));
  return option;
}
