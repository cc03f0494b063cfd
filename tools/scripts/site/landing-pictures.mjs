// The picture files of the first page, and their markup.

import { readCurriculum } from './course.mjs';
import { postText } from './landing-strings.mjs';

/** @typedef {import('./course.mjs').Language} Language */

const THEMES = /** @type {const} */ (['light', 'dark']);
const POST_WIDTHS = { wide: 708, narrow: 340 };

/** @type {(name: string, theme: string) => string} */
const pathOf = (name, theme) => `learn/${name}-${theme}.svg`;

/**
 * The SVG documents, by their paths in the site.
 *
 * @param {typeof import('./figure-tool.js')} tool
 * @returns {Promise<Map<string, string>>}
 */
export async function drawPictures({ thumbnail, postPicture }) {
  const files = new Map();
  /** @type {(name: string, picture: import('./landing-runs.js').Themed) => void} */
  const add = (name, picture) => {
    for (const theme of THEMES) files.set(pathOf(name, theme), picture[theme]);
  };
  for (const [i, { picture, view }] of readCurriculum().course.entries())
    add(`chapter-${i + 1}`, await thumbnail(picture, view));
  for (const language of /** @type {const} */ (['en', 'zh']))
    for (const [size, width] of Object.entries(POST_WIDTHS))
      add(`post-${language}-${size}`, await postPicture(postText(language), language, width));
  return files;
}

/**
 * A `<source>` cannot follow the site's theme menu. So each theme has a lazy image, and the hidden one is not downloaded.
 *
 * @type {(name: string, theme: string, alt?: string) => string}
 */
const image = (name, theme, alt = '') =>
  `<img class="${theme}" loading="lazy" src="${pathOf(name, theme)}" alt="${alt}" />`;

/** @param {number} number */
export const chapterImages = (number) => THEMES.map((theme) => image(`chapter-${number}`, theme)).join('');

/** @type {(language: Language, alt: string) => string} */
export const postImages = (language, alt) =>
  THEMES.map(
    (theme) =>
      `<picture><source media="(max-width: 640px)" srcset="${pathOf(`post-${language}-narrow`, theme)}" />${image(`post-${language}-wide`, theme, alt)}</picture>`,
  ).join('');
