// Errors for lines that are valid word by word, but have two readings.

import { excludedBy, VIEWS } from '../../presentation/figure.js';
import { optionsIn } from '../options.js';
import { CAPTION, inLine, QUOTE } from '../parser/line.js';
import { textError } from '../reasons.js';
import type { Statement } from '../script.js';

/** Quotation marks, brackets, emphasis and emoji may follow the sign that ends a sentence. */
const SENTENCE_END = /[\p{Sentence_Terminal}…][\p{Quotation_Mark}\p{Pe}\p{So}\p{Mn}\s*_`]*$/u;
/** Chinese has no space in the place of such a line end. */
const BREAK_IN_CHINESE = /(?<=[\p{sc=Han}，、；：])\n(?=\p{sc=Han})/gu;
const OPTION_AT_BRACKET = /^(\w+)[[({|]/;

/** Lines by their numbers. */
type Lines = ReadonlyMap<number, string>;

/** Throws if given logs seem to have one term per digit: no log has two entries, and the digits of each could be a log. */
export function refuseJoinedTerms(statements: readonly Statement[], lines: Lines): void {
  const logs = statements.flatMap((one) =>
    one.type === 'log' ? one.logs.map(({ terms }) => ({ line: one.line, word: terms.join(' ') })) : [],
  );
  const first = logs.find(({ word }) => word.length > 1);
  if (!first || !logs.every(({ word }) => /^1*2*3*4*5*6*7*8*9*$/.test(word))) return;
  const { line, word } = first;
  const written = lines.get(line)?.normalize('NFKC') ?? '';
  if (written.match(QUOTE)?.some((quoted) => quoted.slice(1, -1) === word)) return;
  const meant = written.replace(/(?<![\w-])\d+\b/g, (digits) => [...digits].join(' '));
  throw inLine(line, textError('logsRunTogether', { word, meant }), word);
}

/** Throws if an option line would have no effect, or names more views than it seems to. */
export function refuseAmbiguousOptions(lines: Lines): void {
  const values = new Map<string, string>();
  for (const [line, written] of lines) {
    const [, word = ''] = OPTION_AT_BRACKET.exec(written.normalize('NFKC')) ?? [];
    if (word.toLowerCase() in optionsIn(word)) {
      const meant = written.replace(/[\s[\]（）(){}|]+/g, ' ').trim();
      throw inLine(line, textError('bracketAfterOption', { word, meant }), word);
    }
    for (const [name, value] of Object.entries(optionsIn(written))) {
      if (name === 'show' && /^[^#/]*sequence\s+diagram/i.test(written))
        throw inLine(line, textError('sequenceDiagram', {}), 'diagram');
      const earlier = values.get(name) ?? value;
      values.set(name, value);
      if (earlier === value || name === 'allow' || name === 'hide') continue;
      const named = `${earlier} ${value}`.split(/\s+/);
      const canCombine = name === 'show' && !named.flatMap(excludedBy).some((view) => named.includes(view));
      const meant = `show ${VIEWS.filter((view) => named.includes(view)).join(' ')}`;
      throw inLine(line, canCombine ? textError('showTwice', { meant }) : textError('setTwice', { word: name }), name);
    }
  }
}

/** Throws unless the first of two successive captions ends a sentence. Otherwise, the two may be one that was wrapped. */
export function refuseWrappedCaptions(statements: readonly Statement[], lines: Lines): void {
  const captions = new Map(statements.filter((one) => one.type === 'caption').map(({ line, text }) => [line, text]));
  let sentence: number[] = [];
  const endSentence = () => {
    const [first = 0, second] = sentence;
    const wrapped = sentence.map((line) => captions.get(line)).join('\n');
    const meant = `> ${wrapped.replace(BREAK_IN_CHINESE, '').replaceAll('\n', ' ')}`;
    if (second) throw inLine(first, textError('wrappedCaption', { meant }));
    sentence = [];
  };
  for (const [line, written] of lines) {
    const text = captions.get(line);
    if (text) sentence.push(line);
    // A `>` alone counts as a blank line.
    if (text ? SENTENCE_END.test(text) : !CAPTION.test(written)) endSentence();
  }
  endSentence();
}
