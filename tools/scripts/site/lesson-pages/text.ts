// A lesson's text as HTML.

import type { Language } from '../../../../www/src/i18n/index.js';
import { DISSERTATION, PAPER } from '../../../../www/src/scenario/lessons/citations.js';
import { plainText } from '../../../../www/src/scenario/lessons/lesson.js';
import type { Term } from '../course.mjs';
import { escapeHtml } from '../page.mjs';
import { linkTerms } from '../term-links.mjs';

const CITATION = /(dissertation |博士论文 ?)?(?:§ ?|Figure |图 ?)\d+(?:\.\d+)*/;
const LINK = /\[([^\]]+)\]\((\S+?)\)/;
const LINK_OR_CITATION = new RegExp(`${LINK.source}|${CITATION.source}`, 'g');

/** A browser may break a line between two currency signs, as in the value "€€". */
const CURRENCY_SIGNS = /\p{Sc}{2,}/gu;

const markup = (text: string): string =>
  escapeHtml(text)
    .replace(CURRENCY_SIGNS, '<span class="word">$&</span>')
    .replace(/`([^`]+)`|\*([^*]+)\*/g, (_, code, emphasis) => (code ? `<code>${code}</code>` : `<em>${emphasis}</em>`));

/** Renders `code`, *emphasis* and [links](url), and links citations. */
export const inlineHtml = (text: string): string =>
  markup(text).replace(LINK_OR_CITATION, (citation, label, url, dissertation) =>
    url
      ? `<a href="${url}">${label}</a>`
      : `<a class="citation" href="${dissertation ? DISSERTATION : PAPER}">${citation}</a>`,
  );

/** The HTML of texts that are read in this order, by text. The first use of each term links to the glossary. */
export function withTerms(texts: string[], glossary: Term[], language: Language): Map<string, string> {
  const link = (text: string, term: Term) =>
    `<a class="term" href="glossary.html#${term.id}" title="${escapeHtml(plainText(term[language].text))}">${markup(text)}</a>`;
  return new Map(
    linkTerms(texts, glossary, language).map((parts, i) => [
      texts[i] as string,
      parts.map(({ text, term }) => (term ? link(text, term) : inlineHtml(text))).join(''),
    ]),
  );
}
