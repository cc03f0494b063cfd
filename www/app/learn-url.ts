import type { Language } from '../src/i18n/index.js';

/** The address of a file, relative to any page of the site. */
export function urlOf(path: string): string {
  const { content } = document.querySelector('meta[name="raft-playground-home"]') as HTMLMetaElement;
  return content + path;
}

/** The address of a lesson or of `glossary`. */
export const learnUrl = (name: string, language: Language): string =>
  urlOf(`learn/${language === 'zh' ? 'zh/' : ''}${name}.html`);

export const fiveMinutesUrl = (language: Language): string =>
  urlOf(`five-minutes${language === 'zh' ? '-zh' : ''}.html`);
