// The head and the bar that all pages of the site share, as HTML text. `root` is always the relative path from the page to the
// site's root, ending in a slash: `./` or `../`.

import { BAR_STRINGS } from '../../../www/app/bar-strings.mjs';
import { Missing } from '../build/step.mjs';
import { POLICY } from './policy.mjs';

/** @typedef {'en' | 'zh'} Language */
/** @typedef {{ root: string, path: string, title: string, description: string, language?: Language }} Page `path` is relative to the site's root. */

const LOCALES = { en: 'en_US', zh: 'zh_CN' };
/** The value of `<html lang>` for each language. */
export const LANGUAGE_TAGS = { en: 'en', zh: 'zh-Hans' };
export const SOCIAL_IMAGE = { file: 'social.png', width: 1200, height: 630 };

const MAIN_LINKS = {
  learn: '',
  challenges: 'challenges.html',
  build: 'build.html',
  sandbox: '#sandbox',
  lab: '#lab',
  embed: 'embed-builder.html',
  docs: 'docs/',
};
const MORE_LINKS = { article: 'blog-post.html', tabs: 'tabs.html' };

/**
 * The path of a lesson or of `glossary`. These pages exist once for each language.
 *
 * @param {string} name
 * @param {Language} language
 */
export const learnPath = (name, language) => `learn/${language === 'zh' ? 'zh/' : ''}${name}.html`;

/** @param {Language} language */
export const fiveMinutesPath = (language) => `five-minutes${language === 'zh' ? '-zh' : ''}.html`;

/** @param {string} text */
export const escapeHtml = (text) => text.replace(/[&<>"]/g, (character) => `&#${character.charCodeAt(0)};`);

/**
 * Where the site will be published, ending in a slash, or `null` if the build is not told.
 *
 * @param {string | undefined} value
 * @returns {URL | null}
 */
export function siteUrl(value = process.env.SITE_URL) {
  if (!value) return null;
  if (!/^https?:\/\/[^?#]+$/.test(value) || !URL.canParse(value))
    throw new Missing(
      `SITE_URL must be an http(s) URL without query or hash, such as https://example.org/raft/: ${value}`,
    );
  return new URL(value.replace(/\/?$/, '/'));
}

/**
 * The tags for browsers, link previews and figures that follow from a page's title and description.
 *
 * @param {Page} page
 * @param {URL | null} site
 */
export function sharedTags({ root, path, title, description, language = 'en' }, site = siteUrl()) {
  const url = site && new URL(path.replace(/(^|\/)index\.html$/, '$1'), site).href;
  const image = `${site ?? root}${SOCIAL_IMAGE.file}`;
  const meta = {
    'color-scheme': 'light dark',
    // No link names an `index.html`: some hosts redirect that to its folder without a slash, where relative addresses fail.
    'raft-playground-home': root,
    'og:type': 'website',
    'og:site_name': BAR_STRINGS[language].brand,
    'og:locale': LOCALES[language],
    'og:title': title,
    'og:description': description,
    ...(url && { 'og:url': url }),
    'og:image': image,
    'og:image:width': String(SOCIAL_IMAGE.width),
    'og:image:height': String(SOCIAL_IMAGE.height),
    'twitter:card': 'summary_large_image',
    'twitter:title': title,
    'twitter:description': description,
    'twitter:image': image,
  };
  return [
    ...Object.entries(meta).map(
      ([key, value]) =>
        `<meta ${key.startsWith('og:') ? 'property' : 'name'}="${key}" content="${escapeHtml(value)}" />`,
    ),
    ...(url ? [`<link rel="canonical" href="${escapeHtml(url)}" />`] : []),
    ...translationLinks(root, path, site),
    `<link rel="icon" href="${root}icon.svg" type="image/svg+xml" />`,
    `<script defer src="${root}file-notice.js"></script>`,
  ].join('\n');
}

/**
 * The language menu follows `data-href`, which stays on this host also if the site's URL is another.
 *
 * @param {string} root
 * @param {string} path
 * @param {URL | null} site
 */
function translationLinks(root, path, site) {
  const [, name] = /^learn\/(?:zh\/)?([^/]+)\.html$/.exec(path) ?? [];
  if (!name && path !== fiveMinutesPath('en') && path !== fiveMinutesPath('zh')) return [];
  return Object.entries(LANGUAGE_TAGS).map(([key, tag]) => {
    const language = /** @type {Language} */ (key);
    const target = name ? learnPath(name, language) : fiveMinutesPath(language);
    return `<link rel="alternate" hreflang="${tag}" href="${escapeHtml((site ?? root) + target)}" data-href="${root}${target}" />`;
  });
}

/**
 * The whole content of `<head>` for a page that is generated after the Vite build. It loads the shared styles and the bar's script.
 *
 * @param {Page} page
 */
export function pageHead(page) {
  return `<meta charset="utf-8" />
<meta http-equiv="Content-Security-Policy" content="${POLICY}" />
<meta name="viewport" content="width=device-width, initial-scale=1" />
<title>${escapeHtml(page.title)}</title>
<meta name="description" content="${escapeHtml(page.description)}" />
${sharedTags(page)}
<link rel="stylesheet" href="${page.root}page-styles.css" />
<script type="module" src="${page.root}page.js"></script>`;
}

/**
 * A page with `pageHead` for Vite's development server, which has no built files and cannot work under the policy.
 *
 * @param {string} html
 */
export const forDevServer = (html) =>
  html
    .replace(/<meta http-equiv="Content-Security-Policy".*/, '')
    .replace('<head>', '<head><script type="module" src="/app/dev.ts"></script>')
    .replace('/page.js"', '/app/page.ts"')
    .replace('/page-styles.css"', '/app/page-styles.css"');

/**
 * The site bar. `current` names the page's own link, and `controls` is HTML that belongs to this page only.
 * With `heading`, the brand is the page's `<h1>`. The manual has a search of its own, so its pages get none here.
 * A `compact` bar is one row on a phone, with all links in its menu.
 *
 * @param {{ root: string, language?: Language, current?: string, controls?: string, heading?: boolean, compact?: boolean }} options
 */
export function siteBar({ root, language = 'en', current, controls = '', heading = false, compact = false }) {
  const t = BAR_STRINGS[language];
  const text = (/** @type {string} */ name) => `data-t="${name}">${t[name]}`;
  const label = (/** @type {string} */ name) => `aria-label="${t[name]}" data-t-label="${name}"`;
  const links = (/** @type {Record<string, string>} */ targets) =>
    Object.entries(targets)
      .map(([name, target]) => {
        const layout = target.startsWith('#') ? ` data-layout="${name}"` : '';
        // On the home page, only the hash may change: `./` would load the page again if it was opened as `index.html`.
        const href = layout && heading ? target : root + target;
        return `<a href="${href}"${layout}${name === current ? ' aria-current="page"' : ''} ${text(name)}</a>`;
      })
      .join('\n');
  const brand = `<a class="brand" href="${root}" ${text('brand')}</a>`;
  const search = `<search class="site-search">
<input type="text" role="combobox" aria-autocomplete="list" aria-expanded="false" aria-controls="site-results" ${label('search')} placeholder="${t.searchHint}" data-t-placeholder="searchHint" autocomplete="off" autocapitalize="off" spellcheck="false" enterkeyhint="search" />
<div><p role="status"></p><div id="site-results" role="listbox" ${label('search')} hidden></div></div>
</search>`;
  return `<header class="site-bar${compact ? ' compact' : ''}">
${heading ? `<h1>${brand}</h1>` : brand}
<nav ${label('site')}>
${links(MAIN_LINKS)}
<details><summary ${text('more')}</summary><div>
${links({ fiveMinutes: fiveMinutesPath(language), glossary: learnPath('glossary', language), ...MORE_LINKS })}
<p class="offline" hidden><button type="button" ${text('offlineSave')}</button><span role="status">
${['offlineSaving', 'offlineSaved', 'offlineFailed'].map((name) => `<span hidden ${text(name)}</span>`).join('')}
</span></p>
</div></details>
</nav>
<div class="page-controls">${controls}</div>
${current === 'docs' ? '' : search}
<select id="language" ${label('language')}>
<option value="en" lang="en">English</option>
<option value="zh" lang="zh-Hans"${language === 'zh' ? ' selected' : ''}>中文</option>
</select>
<select id="theme" ${label('theme')}>
<option value="auto" ${text('themeAuto')}</option>
<option value="light" ${text('themeLight')}</option>
<option value="dark" ${text('themeDark')}</option>
</select>
</header>`;
}
