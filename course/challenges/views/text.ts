import { html, type TemplateResult } from 'lit';
import type { Run } from '../../../www/src/engine/run.js';
import type { Language, Strings } from '../../../www/src/i18n/index.js';
import { describeMove, type PlayedMove } from '../index.js';
import { WORDS } from './strings.js';

const MARKUP = /(`[^`]+`|\*[^*\s][^*]*\*)/;

/** An author's text, in which only `code` and *emphasis* are markup. */
export const marked = (text: string): (string | TemplateResult)[] =>
  text.split(MARKUP).map((piece, i) => {
    if (i % 2 === 0) return piece;
    return piece.startsWith('`') ? html`<code>${piece.slice(1, -1)}</code>` : html`<em>${piece.slice(1, -1)}</em>`;
  });

/** The first sentence of a text, and the rest. A full stop within `code` or before a small letter ends none. */
export function firstSentence(text: string): [first: string, rest: string] {
  const [first = text] = /^(?:`[^`]*`|[^`])+?(?:[.!?](?=\s+[^a-z])|[。！？])/.exec(text) ?? [];
  return [first, text.slice(first.length).trim()];
}

/** The same text without its markup. */
const unmarked = (text: string): string => text.replace(new RegExp(MARKUP, 'g'), (piece) => piece.slice(1, -1));

/** A move in words. An answer is given by its text, and the moves of which many are offered at once are short. */
export function moveText(
  { move, option }: Pick<PlayedMove, 'move' | 'option'>,
  language: Language,
  run: Run,
  t: Pick<Strings, 'ruleName'>,
): string {
  const { answered, setRule, verbs } = WORDS[language];
  if (option) return answered(unmarked(option[language]));
  switch (move.type) {
    case 'setRule':
      return setRule(move.on, t.ruleName(move.rule));
    case 'cut':
    case 'mend':
      return `${verbs[move.type]} S${move.a}${move.oneWay ? '→' : '–'}S${move.b}`;
    case 'partition':
      return `${verbs.partition} ${move.groups.map((group) => group.map((id) => `S${id}`).join(' ')).join(' | ')}`;
    case 'deliver':
    case 'drop':
    case 'duplicate':
    case 'hold':
    case 'release': {
      const { kind, from, to, pick } = typeof move.message === 'object' ? move.message : {};
      if (kind && from && to && !pick) return `${verbs[move.type]} ${kind} S${from}→S${to}`;
    }
  }
  return describeMove(move, language, run);
}
