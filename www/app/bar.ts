// The behaviour of the site bar, whose markup comes from tools/scripts/site/page.mjs.

import type { Language } from '../src/i18n/index.js';
import { isComposing } from '../src/util/key-event.js';
import { followElements } from './console.js';
import { keepRustBreakpoints } from './debug-reload.js';
import { followLanguage, followTranslations, type LanguageListener } from './language.js';
import { fiveMinutesUrl, learnUrl } from './learn-url.js';
import { enableOffline } from './offline/register.js';
import { startSearchField } from './search/field.js';
import { followTheme } from './theme.js';

/**
 * A page that exists in every language passes `onLanguage`. On an English page only the bar is translated.
 * Unless `loadsEngine` is false, storing the site for offline use waits for the engine.
 */
export function startSiteBar(onLanguage?: LanguageListener, { loadsEngine = true } = {}): void {
  // Lets the page's elements download the consistency checkers.
  document.documentElement.toggleAttribute('data-raft-site', true);
  const bar = document.querySelector('.site-bar') as HTMLElement;
  followTheme(bar.querySelector('#theme'));
  const menu = bar.querySelector('#language') as HTMLSelectElement;
  const glossary = bar.querySelector('[data-t="glossary"]') as HTMLAnchorElement;
  const fiveMinutes = bar.querySelector('[data-t="fiveMinutes"]') as HTMLAnchorElement;
  const search = bar.querySelector('search');
  let language: Language = 'en';
  const onChange: LanguageListener = (chosen, tag, isWanted) => {
    language = chosen;
    glossary.href = learnUrl('glossary', chosen);
    fiveMinutes.href = fiveMinutesUrl(chosen);
    onLanguage?.(chosen, tag, isWanted);
  };
  if (document.querySelector('link[hreflang]')) followTranslations(menu, onChange);
  else followLanguage(menu, onChange, onLanguage ? document.documentElement : bar);
  if (search) startSearchField(search, () => language);
  const more = bar.querySelector('details') as HTMLDetailsElement;
  foldIntoMenu(bar, more);
  dismissLikeMenu(more);
  // A link may change only the hash.
  more.addEventListener('click', ({ target }) => {
    if (target instanceof HTMLAnchorElement) more.open = false;
  });
  enableOffline(bar.querySelector('.offline') as HTMLElement, loadsEngine);
  followElements({ hint: true }, keepRustBreakpoints());
}

/** A narrow bar keeps two links. The others and the settings move into the menu. bar.css has the same query. */
function foldIntoMenu(bar: HTMLElement, menu: HTMLDetailsElement): void {
  const narrow = matchMedia('(max-width: 800px)');
  const links = [...bar.querySelectorAll('nav > a')].slice(2);
  const settings = bar.querySelector('.site-settings') as HTMLElement;
  const list = menu.querySelector('div') as HTMLElement;
  const place = () => {
    if (narrow.matches) list.prepend(...links);
    else menu.before(...links);
    (narrow.matches ? list : bar).append(settings);
  };
  narrow.addEventListener('change', place);
  if (narrow.matches) place();
}

export function dismissLikeMenu(menu: HTMLDetailsElement): void {
  for (const type of ['pointerdown', 'focusin'])
    addEventListener(type, ({ target }) => {
      if (!(target instanceof Node && menu.contains(target))) menu.open = false;
    });
  menu.addEventListener('keydown', (event) => {
    if (isComposing(event) || event.key !== 'Escape') return;
    menu.open = false;
    menu.querySelector('summary')?.focus();
  });
}
