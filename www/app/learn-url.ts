import type { Language } from '../src/i18n/index.js';

/** The address of a lesson or of `glossary`, relative to any page of the site. */
export function learnUrl(name: string, language: Language): string {
  const { content } = document.querySelector('meta[name="raft-playground-home"]') as HTMLMetaElement;
  return content.replace(/index\.html$/, `learn/${language === 'zh' ? 'zh/' : ''}${name}.html`);
}
