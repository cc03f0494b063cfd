// The behaviour of the site bar, whose markup comes from scripts/lib/page.mjs.

import { followLanguage, type LanguageListener } from './language.js';
import { enableOffline } from './offline/register.js';
import { followTheme } from './theme.js';

/** A page that exists in every language passes `onLanguage`. On any other page only the bar is translated. */
export function startSiteBar(onLanguage?: LanguageListener): void {
  const bar = document.querySelector('.site-bar') as HTMLElement;
  followTheme(bar.querySelector('#theme'));
  followLanguage(bar.querySelector('#language'), onLanguage ?? (() => {}), onLanguage ? document.documentElement : bar);
  dismissLikeMenu(bar.querySelector('details') as HTMLDetailsElement);
  enableOffline();
}

function dismissLikeMenu(menu: HTMLDetailsElement): void {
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
