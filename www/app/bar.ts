// The behaviour of the site bar, whose markup comes from tools/scripts/site/page.mjs.

import type { Language } from '../src/i18n/index.js';
import { followElements } from './console.js';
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
  foldLinks(bar.querySelector('nav') as HTMLElement, bar.classList.contains('compact'));
  dismissLikeMenu(bar.querySelector('details') as HTMLDetailsElement);
  enableOffline(bar.querySelector('.offline') as HTMLElement, loadsEngine);
  followElements({ hint: true });
}

/** Where the bar is short of room, its last links move into the menu. bar.css has the same queries. */
function foldLinks(nav: HTMLElement, isCompact: boolean): void {
  const narrow = matchMedia('(max-width: 560px), (800px < width <= 1000px)');
  const phone = matchMedia(isCompact ? '(max-width: 800px)' : 'not all');
  const links = [...nav.querySelectorAll(':scope > a')];
  const last = links.filter((link) => link.matches('[data-t="embed"], [data-t="docs"]'));
  const menu = nav.querySelector('details') as HTMLElement;
  const place = () => {
    menu.before(...links);
    menu.querySelector('div')?.prepend(...(phone.matches ? links : narrow.matches ? last : []));
  };
  for (const query of [narrow, phone]) query.addEventListener('change', place);
  if (narrow.matches || phone.matches) place();
}

export function dismissLikeMenu(menu: HTMLDetailsElement): void {
  for (const type of ['pointerdown', 'focusin'])
    addEventListener(type, ({ target }) => {
      if (!(target instanceof Node && menu.contains(target))) menu.open = false;
    });
  menu.addEventListener('keydown', ({ key }) => {
    if (key !== 'Escape') return;
    menu.open = false;
    menu.querySelector('summary')?.focus();
  });
}
