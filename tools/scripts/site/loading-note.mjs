// What a page says until its scripts and the engine have arrived. It needs no script: base.css chooses the language and the sentence.

import { LANGUAGE_TAGS } from './page.mjs';

const STRINGS = {
  en: { loading: 'Loading the simulator…', late: 'The simulator has not loaded yet. Try reloading the page.' },
  zh: { loading: '正在加载模拟器…', late: '模拟器尚未加载，可以试试刷新页面。' },
};

/** @param {import('./page.mjs').Language} language */
const inLanguage = (language) =>
  `<span lang="${LANGUAGE_TAGS[language]}"><span>${STRINGS[language].loading}</span><span>${STRINGS[language].late}</span></span>`;

export const LOADING_NOTE = `<p class="loading-note">${inLanguage('en')}${inLanguage('zh')}</p>`;
